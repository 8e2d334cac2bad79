// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.datapath.replication.CopyPhase;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class EngineTest {
    private static final Map<String, String> USABLE = Map.of("source.bootstrap.servers", "127.0.0.1:1");

    private static final Map<String, String> LISTED = Map.of("source.profile", "west");

    private static final Map<String, String> UNREADABLE =
            Map.of("source.bootstrap.servers", "127.0.0.1:1", "from.the.future", "1");

    private static final ClusterMetadata ORDERS = EngineFixture.orders(1);

    @TempDir
    Path salvage;

    private EngineFixture it;

    @BeforeEach
    void start() {
        it = new EngineFixture(salvage);
    }

    @AfterEach
    void close() {
        it.close();
    }

    @Test
    void aMirrorsCountersAreRemovedOnDeletionButNotOnASettingsChange() {
        it.mirror(1, USABLE);
        it.desired(1, Desired.PAUSED);
        it.recorded(StateName.PAUSED);
        it.led(6);
        it.await(() -> it.actor() != null);
        it.mirror(2, Map.of("source.bootstrap.servers", "127.0.0.1:2"));
        it.await(() -> it.clients.size() == 2 && it.actor() != null);
        assertThat(it.forgotten).isEmpty();
        it.deleted(3);
        it.await(() -> it.forgotten.contains("m"));
        assertThat(it.actor()).isNull();
    }

    @Test
    void theIntervalChangesWithoutARestartAndASwitchoverSuspendsIt() {
        it.mirror(1, USABLE);
        it.await(() -> it.clients.size() == 1);
        Map<String, String> inRounds = new HashMap<>(USABLE);
        inRounds.put("fetch.interval.ms", "250");
        it.mirror(2, inRounds);
        it.await(() -> it.pace.of("m").interval().millis() == 250);
        it.topic.put(
                new RecordKey.Request("m", "check"), new DaemonRequest.SwitchoverCheck(List.of(), false, false, -1, 0));
        it.await(() -> it.pace.of("m").interval().millis() == 0);
        assertThat(it.clients).hasSize(1);
    }

    @Test
    void aLimitChangesWhileReplicationContinues() {
        it.mirror(1, USABLE);
        it.await(() -> it.clients.size() == 1);
        Map<String, String> limited = new HashMap<>(USABLE);
        limited.put("fetch.bytes.per.second", "5000");
        it.mirror(2, limited);
        it.await(() -> it.pace.of("m").smallest() == 5_000);
        it.mirror(3, USABLE);
        it.await(() -> it.pace.of("m").smallest() == 0);
        assertThat(it.clients).hasSize(1);
    }

    @Test
    void onlyTheClusterThatTheMirrorWasCreatedForIsAccepted() {
        it.mirror(1, USABLE, null);
        it.await(() -> it.clients.size() == 1);
        it.mirror(2, USABLE, "another than the one that answers here");
        it.await(() -> it.clients.size() == 2);
        assertThat(it.onlyClusters).containsExactly("null", "another than the one that answers here");
    }

    @Test
    void aMirrorWhoseSettingsCannotBeReadFailsWithTheReasonAndCanBeStopped() {
        it.mirror(1, UNREADABLE);
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.led(6);
        it.await(StateName.FAILED);
        Failure failure = Objects.requireNonNull(it.state().orElseThrow().failure());
        assertThat(failure.code()).isEqualTo(FailureCode.SETTINGS_UNUSABLE);
        assertThat(failure.detail()).contains("from.the.future is not a setting");
        it.desired(2, Desired.STOPPED);
        it.await(() -> !it.bridge.requests(Request.EnsureEpoch.class).isEmpty());
        it.led(1 << 20);
        it.await(StateName.STOPPED);
        assertThat(it.clients).as("clients of the source").isEmpty();
        assertThat(it.bridge.requests(Request.Begin.class)).isEmpty();
    }

    @Test
    void aMirrorWhoseSettingsWereCorrectedContinuesAutomatically() {
        it.mirror(1, UNREADABLE);
        it.desired(1, Desired.MIRRORING);
        it.led(6);
        it.await(() -> it.failures.contains(FailureCode.SETTINGS_UNUSABLE));
        it.mirror(2, USABLE);
        // The fake source has no topic, so this failure proves that it was queried.
        it.await(() -> it.failures.contains(FailureCode.SOURCE_UNREACHABLE));
        assertThat(it.clients).hasSize(1);
    }

    @Test
    void aRetryThatWasScheduledUnderEarlierSettingsNeverRuns() {
        it.mirror(1, USABLE);
        it.desired(1, Desired.MIRRORING);
        it.led(6);
        it.await(() -> !it.failures.isEmpty());
        it.mirror(2, Map.of("source.bootstrap.servers", "127.0.0.1:2"));

        it.await(() -> it.failures.size() >= 3);
        int reported = it.failures.size();
        assertThat(it.state().orElseThrow().memory().failures())
                .as("each attempt is recorded before it is reported, unless two actors make the same one")
                .isGreaterThanOrEqualTo(reported);
    }

    @Test
    void aDestinationTopicWithRemoteStorageIsNotReplicatedInto() {
        it.mirror(1, USABLE);
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.topic.put(
                new RecordKey.ConfigSync("m", "orders", 1), new RecordValue.ConfigSync(1, Map.of(), Map.of(), true, 0));
        it.led(6);
        it.await(() -> it.failures.contains(FailureCode.TIERED_STORAGE));
        it.await(StateName.FAILED);
        assertThat(Objects.requireNonNull(it.state().orElseThrow().failure()).detail())
                .contains("remote.storage.enable=true on the destination");
    }

    @Test
    void settingsFromWhichNoClientCanBeCreatedAreReportedToo() {
        Map<String, String> twice = new HashMap<>(USABLE);
        twice.put("source.address.map", "a:1=b:1,a:1=c:1");
        it.mirror(1, twice);
        it.desired(1, Desired.MIRRORING);
        it.led(6);
        it.await(StateName.FAILED);
        assertThat(it.state().orElseThrow().failure())
                .isEqualTo(
                        new Failure(FailureCode.SETTINGS_UNUSABLE, "address map names a:1 twice; accepted: once each"));
    }

    @Test
    void aSourceIsNotConnectedUntilItsProfileIsWritten() {
        it.mirror(1, LISTED);
        it.desired(1, Desired.MIRRORING);
        it.led(6);
        it.await(StateName.FAILED);
        assertThat(it.state().orElseThrow().failure())
                .isEqualTo(new Failure(
                        FailureCode.SOURCE_PROFILE_UNUSABLE, "there is no /sources/west.properties on host h"));
        assertThat(it.clients).isEmpty();
        it.profile("west", "1", ".*");
        // The fake source has no topic, so this failure proves that it was queried.
        it.await(() -> it.failures.contains(FailureCode.SOURCE_UNREACHABLE));
    }

    @Test
    void anUnusableProfileIsReportedWithItsCurrentError() {
        it.profileErrors.put("west", "the file is writable by all users");
        it.mirror(1, LISTED);
        it.desired(1, Desired.MIRRORING);
        it.led(6);
        it.await(StateName.FAILED);
        assertThatThrownBy(() -> it.engine.allTopics("m").join()).hasMessageContaining("writable by all users");
        it.profileErrors.put("west", "the password file is missing");
        assertThatThrownBy(() -> it.engine.allTopics("m").join()).hasMessageContaining("password file is missing");
    }

    @Test
    void aChangedProfileRecreatesTheClientsAndReplicationContinues() {
        it.source.metadata(ORDERS);
        it.profile("west", "1", "orders");
        it.mirror(1, LISTED);
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.led(6);
        it.await(() -> !it.bridge.requests(Request.Begin.class).isEmpty());
        int begun = it.bridge.requests(Request.Begin.class).size();
        it.profile("west", "2", "orders");
        it.await(() -> it.bridge.requests(Request.Begin.class).size() > begun);
        assertThat(it.clients).hasSize(2);
        assertThat(it.source.closed()).isEqualTo(1);
        assertThat(it.failures).isEmpty();
        assertThat(it.state().orElseThrow().state()).isEqualTo(StateName.MIRRORING);
    }

    @Test
    void aPartitionThatIsGainedWhileItsMirrorReconnectsIsReplicated() {
        it.source.metadata(ORDERS);
        it.mirror(1, Map.of("source.bootstrap.servers", "127.0.0.1:1"));
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.await(() -> !it.engine.admin("m").isCompletedExceptionally()
                && it.engine.admin("m").isDone());
        it.together(() -> {
            it.led(6);
            it.mirror(2, Map.of("source.bootstrap.servers", "127.0.0.1:2"));
        });
        it.await(() -> !it.bridge.requests(Request.Begin.class).isEmpty());
        assertThat(it.clients).hasSize(2);
        assertThat(it.failures).isEmpty();
    }

    private long sourceEnd() {
        ActorStatus actor = it.actor();
        Progress progress = actor == null ? null : actor.progress();
        return progress == null ? -1 : progress.sourceHighWatermark();
    }

    @Test
    void theLastSourceEndOffsetIsReportedWhileItsBrokerIsUnreachable() {
        it.source.metadata(ORDERS);
        it.source.append(new TopicPartition("orders", 0), FakeBatch.of(0, 5, 3));
        it.mirror(1, USABLE);
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.led(6);
        it.await(() -> sourceEnd() == 5);
        it.source.metadata(EngineFixture.orders(-1));
        it.await(() -> Objects.requireNonNull(it.actor()).doing().startsWith(CopyPhase.WAITING.name()));
        assertThat(sourceEnd()).isEqualTo(5);
    }

    /** This also applies if a record claims that the topic was mirrored before. */
    @ParameterizedTest
    @EnumSource(names = {"PREPARING", "MIRRORING"})
    void aTopicThatTheProfileDoesNotAllowIsNotTouched(StateName recorded) {
        it.profile("west", "1", "payments", "users-.*");
        it.mirror(1, LISTED);
        it.desired(1, Desired.MIRRORING);
        if (recorded == StateName.MIRRORING) {
            it.recorded(recorded);
        }
        it.led(6);
        it.await(StateName.FAILED);
        assertThat(it.state().orElseThrow().failure())
                .isEqualTo(new Failure(
                        FailureCode.SOURCE_TOPIC_NOT_ALLOWED,
                        "'topics' in /sources/west on host h does not allow it, but payments,users-.*"));
        assertThat(it.bridge.requests(Request.Append.class)).isEmpty();
        assertThat(it.bridge.requests(Request.Truncate.class)).isEmpty();
        assertThat(it.bridge.requests()).noneMatch(Request::isForController);
        it.profile("west", "2", "payments", "orders");
        it.await(() -> it.state()
                .flatMap(state -> Optional.ofNullable(state.failure()))
                .filter(failure -> failure.code() == FailureCode.SOURCE_TOPIC_NOT_ALLOWED)
                .isEmpty());
    }

    @Test
    void anUndetectedCycleFailsWithTheNamesOfItsMirrorsUntilItIsBroken() {
        RecordKey lineage = new RecordKey.Lineage("m", "orders");
        it.topic.put(
                lineage,
                new RecordValue.Lineage(
                        List.of(new Hop("second", "third-cluster"), new Hop("third", FakeStateTopic.CLUSTER_ID)), 1));
        it.mirror(1, USABLE);
        it.desired(1, Desired.MIRRORING);
        it.recorded(StateName.MIRRORING);
        it.led(6);
        it.await(() -> it.failures.contains(FailureCode.MIRROR_LOOP));
        assertThat(Objects.requireNonNull(it.state().orElseThrow().failure()).detail())
                .isEqualTo("mirrors [second, third] and m");
        assertThat(it.bridge.requests(Request.Append.class)).isEmpty();
        it.topic.put(lineage, null);
        it.await(StateName.MIRRORING);
    }
}
