// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another administrator changes a mirror topic. Every step is that of a new coordinator. */
final class DriftWatchTest {
    private static final UUID ID = new UUID(1, 1);
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION = "retention.ms";
    private static final String LESS = "RETAINS_LESS";
    private static final String REMOVED = "RECORDS_REMOVED";

    private final FakeStateTopic state = new FakeStateTopic();
    private final States states = new States(state);
    private final FakeConfigs source = new FakeConfigs();
    private final FakeConfigs here = new FakeConfigs();
    private final AtomicLong clock = new AtomicLong(1_000_000);
    private int node;
    private Set<String> complete = Set.of();

    @BeforeEach
    void mirrored() {
        for (FakeConfigs cluster : List.of(source, here)) {
            cluster.inherit("message.timestamp.type", "CreateTime");
            cluster.inherit("message.timestamp.after.max.ms", "3600000");
        }
        states.mirror("m", "source", List.of("t"), List.of());
        create(1);
    }

    private void start(long generation) {
        states.desired("m", "t", ID, generation, 0, Desired.MIRRORING);
        states.state("m", "t", ID, 0, generation, StateName.MIRRORING);
        states.state("m", "t", ID, 1, generation, StateName.MIRRORING);
    }

    private void create(long generation) {
        start(generation);
        state.put(
                new RecordKey.ConfigSync("m", "t", generation),
                new RecordValue.ConfigSync(0, Map.of(), Map.of(), false, 0, new ConfigOrigins(true, Map.of(), null)));
    }

    private ConfigSync coordinator() {
        return new ConfigSync(
                new MirrorState(state, state, "m", ++node, clock::incrementAndGet),
                () -> source,
                ids -> Map.of(),
                here,
                topics -> Map.of("t", ID),
                topics -> Map.of(),
                topics -> complete);
    }

    private List<String> reported() {
        return state.ask(view -> Stream.ofNullable(view.newestSyncReports("m").get(DriftWatch.SUBJECT))
                .flatMap(report -> report.skipped().stream())
                .map(Skipped::reason)
                .toList());
    }

    private List<String> watched() {
        coordinator().drift().check();
        return reported();
    }

    private List<String> synced() {
        coordinator().rounds().now();
        return reported();
    }

    private void verified(int partition, long sinceMs, long excused, List<CopyDifference> differences) {
        long nowMs = clock.incrementAndGet();
        VerifyPass pass = VerifyPass.begin(1, sinceMs)
                .within(0, 9)
                .advanced(9, 1, excused, differences)
                .withKeysTo(VerifyPass.ALL_KEYS)
                .ended(nowMs);
        state.put(
                new RecordKey.Verification("m", ID, partition),
                new RecordValue.Verification("t", pass, null, sinceMs, nowMs));
    }

    private void compactedForAWhile() {
        here.set("t", POLICY, "compact");
        assertThat(watched()).containsExactly(LESS, REMOVED);
        here.set("t", POLICY, null);
        assertThat(watched()).containsExactly(REMOVED);
    }

    @ParameterizedTest
    @CsvSource({
        "retention.ms, 1000, RETAINS_LESS",
        "retention.bytes, 1000, RETAINS_LESS",
        "cleanup.policy, 'compact,delete', RETAINS_LESS RECORDS_REMOVED",
        "max.message.bytes, 1000, BREAKS_CLIENTS",
        "message.timestamp.type, LogAppendTime, BREAKS_CLIENTS",
        "message.timestamp.after.max.ms, 1, BREAKS_CLIENTS",
        "retention.ms, -1, ''",
        "delete.retention.ms, 1, ''",
        "flush.ms, 1, ''"
    })
    void anUndeclaredConfigStaysAndIsReportedUntilItIsDeclared(String key, String value, String reasons) {
        here.set("t", key, value);
        assertThat(String.join(" ", watched())).as("before the first sync").isEqualTo(reasons);
        assertThat(String.join(" ", synced())).isEqualTo(reasons);
        assertThat(here.own("t")).containsEntry(key, value);

        states.configure("m", "source", Map.of("topic.config." + key, value), List.of("t"));
        assertThat(watched()).isEmpty();
        assertThat(synced()).isEmpty();
    }

    @Test
    void aChangedBrokerDefaultIsNoticedWithoutTheSource() {
        assertThat(synced()).isEmpty();
        source.fail(new IllegalStateException("unreachable"));
        here.inherit(POLICY, "compact");
        assertThat(watched()).containsExactly(LESS, REMOVED);
    }

    @Test
    void aChangeThatTheSyncRevertsIsRemembered() {
        source.set("t", POLICY, "delete");
        assertThat(synced()).isEmpty();
        here.set("t", POLICY, "compact");
        assertThat(synced()).containsExactly(REMOVED);
        assertThat(here.own("t")).containsEntry(POLICY, "delete");
    }

    @Test
    void onlyALaterEqualVerificationOfEveryPartitionEndsTheFinding() {
        long beforeMs = clock.get();
        compactedForAWhile();
        verified(0, clock.get(), 0, List.of());
        assertThat(watched()).containsExactly(REMOVED);
        verified(1, beforeMs, 0, List.of());
        assertThat(watched()).containsExactly(REMOVED);
        verified(1, clock.get(), 0, List.of(new CopyDifference(1, 0, 4, "missing")));
        assertThat(watched()).containsExactly(REMOVED);
        verified(1, clock.get(), 0, List.of());
        assertThat(watched()).isEmpty();
    }

    @Test
    void theFindingOutlastsARestartOfTheTopicButNotItsCreation() {
        compactedForAWhile();
        complete = Set.of("t");
        start(2);
        assertThat(watched()).containsExactly(REMOVED);
        assertThat(synced()).containsExactly(REMOVED);
        create(3);
        assertThat(watched()).isEmpty();
    }

    @Test
    void aShortRetentionIsRememberedUntilTheLogIsFoundComplete() {
        here.set("t", RETENTION, "1");
        assertThat(watched()).containsExactly(LESS);
        here.set("t", RETENTION, null);
        assertThat(synced()).containsExactly(REMOVED);
        complete = Set.of("t");
        assertThat(synced()).isEmpty();
    }

    @Test
    void tombstonesThatWereRemovedEarlyCountUntilTheSourceMayRemoveThemToo() {
        source.set("t", POLICY, "compact");
        here.set("t", POLICY, "compact");
        assertThat(synced()).as("set on both clusters").isEmpty();
        here.set("t", "delete.retention.ms", "1");
        assertThat(watched()).containsExactly(LESS, REMOVED);
        here.set("t", "delete.retention.ms", null);
        assertThat(watched()).containsExactly(REMOVED);
        verified(0, clock.get(), 0, List.of());
        verified(1, clock.get(), 3, List.of());
        assertThat(watched()).containsExactly(REMOVED);
        clock.addAndGet(86_400_000);
        assertThat(watched()).isEmpty();
    }

    @Test
    void aRejectedValueIsReportedByTheRoundThatTriedIt() {
        source.set("t", RETENTION, "-1");
        here.refuseKey(RETENTION, "the policy requires a limit");
        assertThat(synced()).containsExactly(LESS);
    }

    @Test
    void changesThatTheSyncAppliesAreNoFinding() {
        states.configure("m", "source", Map.of("on.source.shrink", "apply"), List.of("t"));
        for (String config :
                List.of("retention.ms=-1", "retention.ms=1", "cleanup.policy=compact", "cleanup.policy=delete")) {
            String[] parts = config.split("=", 2);
            source.set("t", parts[0], parts[1]);
            assertThat(synced()).as(config).isEmpty();
            assertThat(synced()).as(config).isEmpty();
        }
    }

    @Test
    void aBrokerMayDescribeAReplacedValueOnlyForAMoment() {
        ConfigSync sync = coordinator();
        source.set("t", RETENTION, "-1");
        sync.rounds().now();
        here.set("t", RETENTION, null);
        assertThat(sync.drift().check().items()).isEmpty();
        clock.addAndGet(5_000);
        assertThat(sync.drift().check().items()).extracting(Skipped::reason).containsExactly(LESS);
    }

    @Test
    void aDelayedPolicyIsReportedWhileTheOldOneDeletesKeys() {
        source.set("t", POLICY, "compact");
        assertThat(synced()).containsExactly(LESS);
    }
}
