// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigChange;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.MinInSyncRules;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.MinInSync;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a topic its source's {@code min.insync.replicas} once it is open and enough replicas are in sync. It does so once, because the
 * config then belongs to the topic's administrator. No move waits for it. Confined to one thread; blocks.
 */
public record MinInSyncRaise(
        MirrorState state, ClusterConfigs configs, Function<Set<String>, Map<String, DestinationAccess.Topic>> topics) {
    private static final Logger LOG = LoggerFactory.getLogger(MinInSyncRaise.class);
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration AFTER_REJECTION = Duration.ofSeconds(30);
    /** Limits the brokers' load while many topics wait for a replica. */
    private static final Duration PER_TOPIC = Duration.ofMillis(5);

    public MinInSyncRaise(MirrorCalls calls) {
        this(calls.state(), calls.parts().configs(), calls.parts().destination()::topics);
    }

    /** An open topic whose record has a value of the source. */
    private record Pending(StateView.DesiredTopic desired, RecordKey.ConfigSync key, RecordValue.ConfigSync memory) {
        MinInSync stored() {
            return memory.origins().minInSync();
        }

        StateRecord with(MinInSync next) {
            ConfigOrigins was = memory.origins();
            return new StateRecord(
                    key,
                    new RecordValue.ConfigSync(
                            memory.revision() + 1,
                            memory.set(),
                            memory.shrinks(),
                            memory.remoteStorage(),
                            memory.atMs(),
                            new ConfigOrigins(was.followsDefaults(), was.destinationOwn(), was.reversal(), next),
                            memory.drift()));
        }
    }

    /** Checks once, and returns the time until the next check. */
    public Duration run() {
        Map<String, Pending> pending = await(() -> state.topic().read(this::pending));
        if (pending.isEmpty()) {
            return TICK;
        }
        Map<String, DestinationAccess.Topic> described = topics.apply(pending.keySet());
        Map<String, ConfigAnswer> here = configs.read(pending.keySet());
        Map<String, Integer> targets = new TreeMap<>();
        pending.forEach((name, one) -> {
            DestinationAccess.Topic topic = described.get(name);
            ConfigAnswer answer = here.get(name);
            if (topic == null || answer == null || answer.configs() == null) {
                return;
            }
            int replicas = topic.partitions().stream()
                    .mapToInt(partition -> partition.replicas().size())
                    .min()
                    .orElse(0);
            int target = topic.id().equals(one.desired().topicId())
                    ? MinInSyncRules.target(one.stored(), answer.configs(), replicas)
                    : 0;
            if (topic.partitions().stream()
                    .allMatch(partition -> partition.inSync().size() >= target)) {
                targets.put(name, target);
            }
        });
        return apply(pending, targets) ? TICK.plus(PER_TOPIC.multipliedBy(pending.size())) : AFTER_REJECTION;
    }

    /**
     * Returns whether no change was rejected.
     *
     * @param targets by topic; 0 for one that keeps its value
     */
    private boolean apply(Map<String, Pending> decided, Map<String, Integer> targets) {
        if (targets.isEmpty()) {
            return true;
        }
        // A topic that was started since the decision is a mirror topic again.
        Map<String, Pending> current = state.readOwn(this::pending);
        targets.keySet().removeIf(name -> !Objects.equals(current.get(name), decided.get(name)));
        Map<String, ConfigChange> changes = new HashMap<>();
        Map<String, UnaryOperator<MinInSync>> intents = new HashMap<>();
        targets.forEach((name, target) -> {
            if (target > 0) {
                changes.put(name, new ConfigChange(Map.of(MinInSyncRules.KEY, target.toString()), Set.of()));
                intents.put(name, stored -> stored.with(stored.source(), target));
            }
        });
        // Recorded first: after a crash, the value must not be mistaken for an explicit one.
        write(current, intents);
        Map<String, ConfigRefusal> rejected = changes.isEmpty() ? Map.of() : configs.alter(changes);
        Map<String, UnaryOperator<MinInSync>> done = new HashMap<>();
        targets.forEach((name, target) -> {
            ConfigRefusal rejection = rejected.get(name);
            if (rejection != null) {
                LOG.warn(
                        "mirror {}: cannot set {}={} on topic {} yet; retrying: {}",
                        state.mirror(),
                        MinInSyncRules.KEY,
                        target,
                        name,
                        state.completed(rejection.text()));
                return;
            }
            if (target > 0) {
                LOG.info(
                        "mirror {}: topic {} is open, and has {}={} now",
                        state.mirror(),
                        name,
                        MinInSyncRules.KEY,
                        target);
            }
            done.put(name, stored -> stored.with(0, stored.applied()));
        });
        write(state.readOwn(this::pending), done);
        return rejected.isEmpty();
    }

    private void write(Map<String, Pending> pending, Map<String, UnaryOperator<MinInSync>> changes) {
        state.write(pending.values().stream()
                .<StateRecord>mapMulti((one, records) -> {
                    MinInSync next = changes.getOrDefault(one.key().topic(), UnaryOperator.identity())
                            .apply(one.stored());
                    if (!next.equals(one.stored())) {
                        records.accept(one.with(next));
                    }
                })
                .toList());
    }

    /** Reads a view, on its thread. A daemon of 0.7.0 would drop the applied value from the record, and never remove it. */
    private Map<String, Pending> pending(StateView view) {
        Map<String, StateView.DesiredTopic> stopped = new HashMap<>(view.topics(state.mirror()));
        stopped.values().removeIf(topic -> topic.state() != Desired.STOPPED || view.isDrilled(topic));
        if (stopped.isEmpty() || !isWanted(view) || !Releases.isUpgraded(view, state.nowMs())) {
            return Map.of();
        }
        // A generation that was stopped before its first sync has only the record of an earlier one.
        Map<String, Pending> pending = new HashMap<>();
        view.configSyncs(state.mirror()).forEach((key, memory) -> {
            StateView.DesiredTopic desired = stopped.get(key.topic());
            if (desired != null) {
                pending.merge(
                        key.topic(),
                        new Pending(desired, key, memory),
                        (one, other) -> one.key().generation() > other.key().generation() ? one : other);
            }
        });
        pending.values().removeIf(one -> one.stored().source() == 0);
        if (!pending.isEmpty()) {
            Map<TopicPartition, StateName> states = PresentStates.of(view, state.mirror(), stopped);
            Map<String, Boolean> open = new HashMap<>();
            states.forEach(
                    (partition, name) -> open.merge(partition.topic(), name == StateName.STOPPED, Boolean::logicalAnd));
            pending.keySet().removeIf(name -> !open.getOrDefault(name, false));
        }
        return Map.copyOf(pending);
    }

    private boolean isWanted(StateView view) {
        return view.mirror(state.mirror())
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .filter(settings -> settings.configs().raisesMinInSync())
                .isPresent();
    }
}
