// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The admission rule, in single cases and in seeded histories. */
final class RpoGateTest {
    private static final long MAX_MS = 5_000;
    private static final UUID ID = new UUID(7, 8);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String MIRROR = "User:mirror";
    private static final Confirmations FROM = new Confirmations("west", "east", List.of());
    private static final Limit LIMIT = new Limit(1, Limit.Step.ENFORCED, MAX_MS, "west", "east", List.of(MIRROR));

    private long nowMs;
    private int epoch;
    private RpoGate gate = broker(LIMIT, 0);

    private RpoGate broker(Limit limit, long clockOffsetMs) {
        RpoGate started = new RpoGate(() -> nowMs + clockOffsetMs);
        load(started, limit.toText());
        return started;
    }

    private static List<String> load(RpoGate into, String text) {
        List<String> problems = new ArrayList<>();
        into.load(Map.of(Limit.CONFIG_PREFIX + "id", text), key -> RpoGate.id(ID), problems);
        return problems;
    }

    private boolean admits() {
        return gate.rejection(RpoGate.id(ID), ORDERS, epoch) == null;
    }

    private Status confirm(long offset, long logEnd) {
        return confirm(FROM, MIRROR, offset, logEnd);
    }

    private Status confirm(Confirmations from, String principal, long offset, long logEnd) {
        return confirm(from, new ClientPrincipal(principal, principal), offset, logEnd);
    }

    private Status confirm(Confirmations from, ClientPrincipal principal, long offset, long logEnd) {
        return gate.confirm(
                        from,
                        principal,
                        new Position(ID, 0, offset, 0),
                        new RpoGate.LeaderLog(epoch, gate.nowMs(), false, logEnd, logEnd, () -> false))
                .status();
    }

    @Test
    void aLeaderOpensWhenItsLogIsConfirmedAndClosesOneLimitAfterTheSample() {
        assertThat(confirm(5, 10)).isEqualTo(Status.UNCONFIRMED);
        assertThat(admits()).isFalse();
        nowMs = MAX_MS - 1;
        assertThat(confirm(10, 11)).isEqualTo(Status.CONFIRMED);
        assertThat(admits()).isTrue();
        nowMs++;
        assertThat(admits()).isFalse();
        confirm(11, 11);
        assertThat(admits()).isTrue();
        assertThat(confirm(3, 11)).isEqualTo(Status.UNCONFIRMED);
        epoch++;
        assertThat(admits()).isFalse();
    }

    @Test
    void onlyTheMirrorsPrincipalConfirmsAndOnlyWithinTheLog() {
        assertThat(confirm(FROM, "User:app", 0, 0)).isEqualTo(Status.WRONG_PRINCIPAL);
        assertThat(confirm(new Confirmations("west", "north", List.of()), MIRROR, 0, 0))
                .isEqualTo(Status.NO_LIMIT);
        assertThat(confirm(1, 0)).isEqualTo(Status.UNCONFIRMED);
        assertThat(confirm(-1, 0)).isEqualTo(Status.UNCONFIRMED);
        assertThat(admits()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            User:mirror                                                              | User  | mirror   | CONFIRMED
            User:mirror                                                              | Group | mirror   | WRONG_PRINCIPAL
            Tenant(mirror)                                                           | User  | mirror   | CONFIRMED
            Tenant(mirror)                                                           | User  | app      | WRONG_PRINCIPAL
            OAuthKafkaPrincipal(User:mirror, groups: null, session: 7, token: e**Q)  | User  | mirror   | CONFIRMED
            OAuthKafkaPrincipal(User:CN=a, O=b, session: 7, token: e**Q)             | User  | CN=a, O=b | CONFIRMED
            OAuthKafkaPrincipal(User:CN=a, O=b, groups: [x], session: 7, token: e**) | User  | CN=a     | WRONG_PRINCIPAL
            """)
    void aCustomPrincipalConfirmsByTypeAndNameAndUnderTheLimitsOfEarlierBridges(
            String stored, String type, String name, Status expected) {
        gate = broker(LIMIT.withPrincipals(List.of(stored)), 0);
        KafkaPrincipal custom = new KafkaPrincipal(type, name) {
            @Override
            public String toString() {
                return "Tenant(" + getName() + ")";
            }
        };
        assertThat(confirm(FROM, ClientPrincipal.of(custom), 0, 0)).isEqualTo(expected);
        assertThat(admits()).isEqualTo(expected == Status.CONFIRMED);
    }

    @Test
    void enforcingAnObservedLimitRejectsNothingAndAnUnreadableOneClosesOnlyItsTopic() {
        gate = broker(LIMIT.at(Limit.Step.OBSERVED), 0);
        assertThat(admits()).isTrue();
        confirm(0, 0);
        load(gate, LIMIT.toText());
        assertThat(admits()).isTrue();
        assertThat(load(gate, "v9")).hasSize(1);
        assertThat(admits()).isFalse();
        assertThat(gate.enforces(new Uuid(1, 2))).isFalse();
        load(gate, LIMIT.at(Limit.Step.RELEASED).toText());
        assertThat(gate.isEmpty()).isTrue();
    }

    @Test
    void aTransactionalProducerIsReportedOnlyBeforeLimitZeroAndSoughtOncePerAttempt() {
        AtomicInteger searches = new AtomicInteger();
        BooleanSupplier secondFinds = () -> searches.incrementAndGet() == 2;
        assertThat(isTransactional(LIMIT.at(Limit.Step.OBSERVED), false, secondFinds))
                .isFalse();
        assertThat(isTransactional(zero(2), false, secondFinds)).isFalse();
        assertThat(isTransactional(zero(2), false, secondFinds)).isFalse();
        assertThat(isTransactional(zero(3), false, secondFinds)).isTrue();
        assertThat(isTransactional(zero(4), false, secondFinds)).isFalse();
        assertThat(isTransactional(zero(4), true, secondFinds)).isTrue();
        assertThat(isTransactional(zero(4), false, secondFinds))
                .as("between two transactions")
                .isTrue();
        assertThat(isTransactional(zero(5).at(Limit.Step.ENFORCED), false, secondFinds))
                .isFalse();
        assertThat(searches).hasValue(3);
    }

    private static Limit zero(long attempt) {
        return new Limit(attempt, Limit.Step.OBSERVED, 0, "west", "east", List.of(MIRROR));
    }

    private boolean isTransactional(Limit limit, boolean inTransaction, BooleanSupplier search) {
        load(gate, limit.toText());
        return gate.confirm(
                        FROM,
                        new ClientPrincipal(MIRROR, MIRROR),
                        new Position(ID, 0, 0, 0),
                        new RpoGate.LeaderLog(epoch, nowMs, inTransaction, 0, 0, search))
                .transactional();
    }

    @Test
    void aSteadyLagBelowTheLimitRejectsNothing() {
        for (; nowMs < 20 * MAX_MS; nowMs += 10) {
            confirm(Math.max(0, nowMs - MAX_MS * 9 / 10), nowMs);
            assertThat(admits()).as("at %d ms", nowMs).isTrue();
        }
    }

    @Test
    void noHistoryLeavesMoreThanTheLimitUnreplicated() {
        for (int seed = 0; seed < 200; seed++) {
            assertThat(widestLoss(seed, LIMIT)).as("seed %d", seed).isBetween(MAX_MS / 2, MAX_MS - 1);
        }
        assertThat(widestLoss(0, LIMIT.at(Limit.Step.OBSERVED))).isGreaterThan(MAX_MS);
    }

    /** Plays stalls, elections among unrelated clocks, restarts, and lost, late and reordered confirmations. */
    private long widestLoss(int seed, Limit limit) {
        Random random = new Random(seed);
        RpoGate[] brokers = {broker(limit, -1_000_000), broker(limit, 0), broker(limit, 999)};
        gate = brokers[0];
        List<Long> acceptedMs = new ArrayList<>();
        List<Integer> inFlight = new ArrayList<>();
        int replicated = 0;
        boolean stalled = false;
        long widest = 0;
        for (int step = 0; step < 5_000; step++) {
            nowMs += random.nextInt(150);
            int event = random.nextInt(100);
            if (event == 0) {
                stalled = !stalled;
            } else if (event == 1) {
                int leader = random.nextInt(brokers.length);
                brokers[leader] = random.nextBoolean() ? brokers[leader] : broker(limit, random.nextInt());
                gate = brokers[leader];
                epoch++;
            } else if (event < 30) {
                replicated += stalled ? 0 : random.nextInt(acceptedMs.size() - replicated + 1);
                inFlight.add(replicated);
            } else if (event < 65 && !inFlight.isEmpty()) {
                int offset = inFlight.remove(/* index */ random.nextInt(inFlight.size()));
                if (event < 60) {
                    confirm(offset, acceptedMs.size());
                }
            } else if (admits()) {
                acceptedMs.add(nowMs);
                widest = Math.max(widest, nowMs - acceptedMs.get(replicated));
            }
        }
        return widest;
    }
}
