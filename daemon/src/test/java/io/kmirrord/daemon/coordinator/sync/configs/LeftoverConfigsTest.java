// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three brokers, of which some have kept configs of a deleted topic. As in Kafka, only setting such a config removes it. */
final class LeftoverConfigsTest {
    private static final UUID ID = new UUID(1, 1);
    private static final String LIMIT = "max.message.bytes";
    private static final String RETENTION = "retention.ms";

    private final FakeStateTopic state = new FakeStateTopic();
    private final States states = new States(state);
    private final FakeConfigs source = new FakeConfigs();
    private final FakeConfigs controller = new FakeConfigs();
    private final Map<Integer, Map<String, String>> leftovers = new HashMap<>();
    private final Map<String, String> defaultsOfBroker3 = new HashMap<>(FakeConfigs.INHERITED);
    private final AtomicLong clock = new AtomicLong(1_000_000);
    private UUID idOnDestination = ID;
    private boolean rejectsDeletions;
    private ConfigSync sync = coordinator();

    /** The watch and the sync read broker 1. */
    private final class Destination implements ClusterConfigs {
        @Override
        public Map<String, ConfigAnswer> read(Set<String> topics) {
            return Map.of("t", new ConfigAnswer(view(1), null));
        }

        @Override
        public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
            ConfigChange change = changes.getOrDefault("t", new ConfigChange(Map.of(), Set.of()));
            if (rejectsDeletions && !change.removed().isEmpty()) {
                return Map.of("t", new ConfigRefusal(ConfigRefusal.Kind.NOT_NOW, "later"));
            }
            leftovers
                    .values()
                    .forEach(kept -> kept.keySet().removeAll(change.set().keySet()));
            return controller.alter(changes);
        }
    }

    @BeforeEach
    void mirrored() {
        states.mirror("m", "source", List.of("t"), List.of());
        states.desired("m", "t", ID, 1, 0, Desired.MIRRORING);
        states.state("m", "t", ID, 0, 1, StateName.MIRRORING);
        state.put(
                new RecordKey.ConfigSync("m", "t", 1),
                new RecordValue.ConfigSync(0, Map.of(), Map.of(), false, 0, new ConfigOrigins(true, Map.of(), null)));
        sync.rounds().now();
    }

    private ConfigSync coordinator() {
        return new ConfigSync(
                new MirrorState(state, state, "m", 1, clock::incrementAndGet),
                () -> source,
                ids -> Map.of(),
                new Destination(),
                topics -> Map.of("t", idOnDestination),
                topics -> replicas(),
                topics -> topics);
    }

    private TopicConfigs view(int broker) {
        Map<String, String> own = new HashMap<>(leftovers.getOrDefault(broker, Map.of()));
        own.putAll(controller.own("t"));
        return new TopicConfigs(own, broker == 3 ? defaultsOfBroker3 : FakeConfigs.INHERITED);
    }

    private Map<String, ReplicaViews> replicas() {
        return Map.of("t", ReplicaViews.of(Map.of(1, view(1), 2, view(2), 3, view(3)), true));
    }

    private void restarted(Map<String, String> kept, Integer... brokers) {
        List.of(brokers).forEach(broker -> leftovers.put(broker, new HashMap<>(kept)));
    }

    private Map<String, ReplicaDrift.Dissent> check() {
        return sync.replicaDrift()
                .check(topics -> replicas(), topic -> Optional.of(view(1)))
                .dissents();
    }

    private List<String> findings() {
        return sync.drift().check().items().stream().map(Skipped::reason).toList();
    }

    private List<Map<String, String>> overrides() {
        return Stream.of(1, 2, 3).map(broker -> undeclared(view(broker).own())).toList();
    }

    /** The mirror of the fixture declares a segment size. */
    private static Map<String, String> undeclared(Map<String, String> configs) {
        Map<String, String> rest = new HashMap<>(configs);
        rest.remove("segment.bytes");
        return rest;
    }

    @Test
    void theLeftoversOfOneBrokerAreReportedAfterACheckAndRemovedByTheNextSync() {
        restarted(Map.of(LIMIT, "0", RETENTION, "1000", "segment.ms", "5"), 3);
        assertThat(findings()).isEmpty();

        assertThat(Objects.requireNonNull(check().get("t")).brokers()).containsExactly(3);
        assertThat(findings()).contains("BREAKS_CLIENTS", "RETAINS_LESS");

        sync.rounds().now();
        assertThat(overrides()).containsOnly(Map.of());
        assertThat(findings()).doesNotContain("BREAKS_CLIENTS", "RETAINS_LESS");
        assertThat(check()).isEmpty();
    }

    @Test
    void ifAllBrokersAgreeOnlyTheWriteLimitAndTheHarmfulConfigsAreRemoved() {
        restarted(Map.of(LIMIT, "0", RETENTION, "1000", "flush.ms", "5"), 1, 2, 3);
        sync.rounds().now();
        assertThat(overrides()).containsOnly(Map.of("flush.ms", "5"));
        assertThat(undeclared(controller.own("t"))).isEmpty();
    }

    @Test
    void anAdministratorsConfigIsKept() {
        controller.set("t", RETENTION, "1000");
        assertThat(check()).isEmpty();
        sync.rounds().now();
        assertThat(overrides()).containsOnly(Map.of(RETENTION, "1000"));
    }

    @Test
    void aLongerRetentionThatOneBrokerHasNotReplayedYetIsKept() {
        restarted(Map.of(RETENTION, "-1"), 1, 2);
        check();
        sync.rounds().now();
        assertThat(overrides()).containsExactly(Map.of(RETENTION, "-1"), Map.of(RETENTION, "-1"), Map.of());
    }

    @Test
    void aMinimumIsrThatOneBrokerHasNotReplayedYetIsKept() {
        Map<String, String> raised = Map.of("min.insync.replicas", "2");
        restarted(raised, 1, 2);
        check();
        sync.rounds().now();
        assertThat(overrides()).containsExactly(raised, raised, Map.of());
    }

    @Test
    void aShortRetentionOfOneBrokerIsRemovedWithoutTheWriteLimit() {
        restarted(Map.of(RETENTION, "1000"), 3);
        check();
        sync.rounds().now();
        assertThat(overrides()).containsOnly(Map.of());
    }

    @Test
    void theWriteLimitOfATopicThatIsBeingReplacedIsKept() {
        idOnDestination = new UUID(9, 9);
        controller.set("t", LIMIT, "0");
        sync.rounds().now();
        assertThat(undeclared(controller.own("t"))).containsExactlyEntriesOf(Map.of(LIMIT, "0"));
    }

    @Test
    void theNextCoordinatorFinishesAnInterruptedRepair() {
        restarted(Map.of(LIMIT, "0"), 1, 2, 3);
        rejectsDeletions = true;
        sync.rounds().now();
        assertThat(undeclared(controller.own("t"))).containsOnlyKeys(LIMIT);

        rejectsDeletions = false;
        sync = coordinator();
        sync.rounds().now();
        assertThat(overrides()).containsOnly(Map.of());
    }

    @Test
    void aLowerDefaultIsFoundBeforeTheFirstSyncAlsoIfTheWatchReadsThatBroker() {
        state.put(
                new RecordKey.ConfigSync("m", "t", 1),
                new RecordValue.ConfigSync(99, Map.of(), Map.of(), false, 0, new ConfigOrigins(true, Map.of(), null)));
        defaultsOfBroker3.put(LIMIT, "5000");
        assertThat(sync.replicaDrift()
                        .check(topics -> replicas(), topic -> Optional.of(view(3)))
                        .dissents()
                        .values())
                .flatExtracting(ReplicaDrift.Dissent::harms)
                .extracting(ExpectedConfigs.Harm::repair)
                .containsExactly(LIMIT + "=1048588");
    }

    @Test
    void aLowerDefaultOfOneBrokerIsReportedUntilTheTopicOverridesIt() {
        defaultsOfBroker3.put(LIMIT, "5000");
        assertThat(Objects.requireNonNull(check().get("t")).harms())
                .extracting(ExpectedConfigs.Harm::repair)
                .containsExactly(LIMIT + "=1048588");
        assertThat(findings()).containsExactly("BREAKS_CLIENTS");

        controller.set("t", LIMIT, "1048588");
        assertThat(findings()).isEmpty();
        assertThat(check()).isEmpty();
    }
}
