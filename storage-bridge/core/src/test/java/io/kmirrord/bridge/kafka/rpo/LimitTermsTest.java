// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.ConfirmedTimes;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Inherited times and automatic releases, with a model of the controller that stores every report. */
final class LimitTermsTest {
    private static final long MAX_MS = 100_000;
    private static final long RELEASE_MS = 30_000;
    private static final long DAY_MS = 86_400_000;
    private static final UUID ID = new UUID(7, 8);

    private final Map<String, String> configs = new HashMap<>();
    private long nowMs = 100 * DAY_MS;
    private long brokerErrorMs;
    private long controllerErrorMs;
    private int epoch;
    private int writes;
    private boolean leads = true;
    private RpoGate gate = new RpoGate(() -> 0);
    private TimeReports reports = new TimeReports(gate, (topic, partition, leaderEpoch) -> leads, this::store);

    private void start(Limit.Step step, Limit.Terms terms) {
        configs.put(
                Limit.CONFIG_PREFIX + "id",
                new Limit(1, step, MAX_MS, "west", "east", List.of("User:m"), terms).toText());
        restart();
    }

    private void confirmed(Limit.Terms terms) {
        start(Limit.Step.ENFORCED, terms);
        confirm(0, 0);
        pass(0);
    }

    private void restart() {
        long startMs = nowMs;
        gate = new RpoGate(() -> nowMs - startMs, () -> nowMs + brokerErrorMs);
        reports = new TimeReports(gate, (topic, partition, leaderEpoch) -> leads, this::store);
        epoch++;
        load();
    }

    private void load() {
        gate.controllerAt(nowMs + controllerErrorMs);
        gate.load(configs, key -> RpoGate.id(ID), new ArrayList<>());
    }

    private boolean store(Request.PutRpoTimes request) {
        for (Request.ConfirmedTopic topic : request.topics()) {
            writes++;
            configs.compute(
                    ConfirmedTimes.CONFIG_PREFIX + RpoGate.id(ID),
                    (key, text) -> topic.ageMs() < 0
                            ? ConfirmedTimes.stored(text)
                                    .without(topic.leaderEpochs().keySet())
                                    .toText()
                            : ConfirmedTimes.stored(text)
                                    .with(new ConfirmedTimes.Entry(
                                            new ConfirmedTimes.Stamp(request.wallMs(), topic.ageMs()),
                                            topic.leaderEpochs().keySet()))
                                    .toText());
        }
        load();
        return true;
    }

    private void pass(long ms) {
        nowMs += ms;
        load();
        reports.round();
    }

    private boolean admits() {
        return gate.rejection(RpoGate.id(ID), new TopicPartition("orders", 0), epoch) == null;
    }

    private Confirmations.Status confirm(long offset, long logEnd) {
        return gate.confirm(
                        new Confirmations("west", "east", List.of()),
                        new ClientPrincipal("User:m", "User:m"),
                        new Confirmations.Position(ID, 0, offset, 0),
                        new RpoGate.LeaderLog(epoch, gate.nowMs(), false, logEnd, logEnd, () -> false))
                .status();
    }

    @Test
    void restartsContinueTheLimitLessAMarginAndNeverRenewIt() {
        confirmed(new Limit.Terms(true, 0, false));
        for (int tenth = 1; tenth <= 12; tenth++) {
            pass(MAX_MS / 10);
            restart();
            assertThat(admits()).as("tenth %d", tenth).isEqualTo(tenth < 9);
        }
    }

    @Test
    void aLimitOfTheEarlierReleaseRecordsAndInheritsNothing() {
        confirmed(Limit.Terms.NONE);
        epoch++;
        assertThat(admits()).isFalse();
        assertThat(writes).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "50, 0, 0, 0",
        "0, 50, 0, 0",
        "0, 0, -50, 0",
        "0, 0, 0, -50",
        "50, 0, -50, 0",
        "0, 0, -9, -9",
        "0, 0, -500, -500"
    })
    void wrongClocksDoNotProlongTheLimitAcrossARestart(int writer, int controller, int reader, int laterController) {
        brokerErrorMs = writer * 1_000L;
        controllerErrorMs = controller * 1_000L;
        confirmed(new Limit.Terms(true, 0, false));
        pass(MAX_MS);
        brokerErrorMs = reader * 1_000L;
        controllerErrorMs = laterController * 1_000L;
        restart();
        assertThat(admits()).isFalse();
    }

    @Test
    void aRunningBrokerNeedsNoWallClock() {
        confirmed(new Limit.Terms(true, 0, false));
        brokerErrorMs = -MAX_MS;
        controllerErrorMs = -MAX_MS;
        pass(MAX_MS);
        epoch++;
        assertThat(admits()).isFalse();
    }

    @Test
    void aTimeIsRecordedFourTimesPerLimit() {
        confirmed(new Limit.Terms(true, 0, false));
        for (int second = 0; second < 1_000; second++) {
            confirm(0, 0);
            pass(1_000);
        }
        assertThat(writes).isBetween(35, 41);
    }

    @Test
    void aReleaseLastsUntilTheMirrorHasCaughtUp() {
        confirmed(new Limit.Terms(true, RELEASE_MS, false));
        pass(MAX_MS + RELEASE_MS - 1);
        assertThat(admits()).isFalse();
        pass(1);
        assertThat(admits()).isTrue();
        confirm(0, 10);
        pass(MAX_MS + 1);
        assertThat(confirm(10, 20)).isEqualTo(Confirmations.Status.UNCONFIRMED);
        assertThat(admits()).isTrue();
        assertThat(confirm(20, 20))
                .as("writes may have followed the sample")
                .isEqualTo(Confirmations.Status.UNCONFIRMED);
        pass(1);
        assertThat(confirm(20, 20)).isEqualTo(Confirmations.Status.CONFIRMED);
        pass(MAX_MS);
        assertThat(admits()).isFalse();
    }

    @Test
    void aNewLeaderWaitsTheWholePeriodWhateverItInherits() {
        confirmed(new Limit.Terms(true, RELEASE_MS, false));
        brokerErrorMs = DAY_MS;
        restart();
        assertThat(admits()).isFalse();
        pass(RELEASE_MS - 1);
        assertThat(admits()).isFalse();
        pass(1);
        assertThat(admits()).isTrue();
    }

    @Test
    void aDeposedLeaderNeitherConfirmsNorReleases() {
        confirmed(new Limit.Terms(true, RELEASE_MS, false));
        leads = false;
        pass(Limit.LEADERSHIP_MS);
        assertThat(confirm(0, 0)).isEqualTo(Confirmations.Status.UNCONFIRMED);
        pass(DAY_MS);
        assertThat(admits()).isFalse();
    }

    @Test
    void aPartitionThatWasNeverConfirmedIsNotReleased() {
        start(Limit.Step.ENFORCED, new Limit.Terms(true, RELEASE_MS, false));
        assertThat(admits()).isFalse();
        pass(DAY_MS);
        assertThat(admits()).isFalse();
    }

    @Test
    void aPendingLimitIsReportedOnlyWithinHalfOfIt() {
        start(Limit.Step.OBSERVED, new Limit.Terms(true, 0, true));
        confirm(0, 10);
        pass(MAX_MS / 2);
        confirm(10, 20);
        pass(0);
        assertThat(writes).isZero();
        confirm(20, 30);
        pass(0);
        assertThat(writes).isOne();
        pass(MAX_MS * 3 / 4);
        assertThat(gate.times().has(RpoGate.id(ID), 0)).as("it lags again").isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "v2;1,0,AQ", "v1;1,-5,AQ", "v1;1,0,A", "v1;99999999999999999999,0,AQ", "v1;1,0,Ag"})
    void aDamagedOrForeignTimeIsNotInherited(String text) {
        assertThat(ConfirmedTimes.stored(text).of(0)).isEmpty();
    }
}
