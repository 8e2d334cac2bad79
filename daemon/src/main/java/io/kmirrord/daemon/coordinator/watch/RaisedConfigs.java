// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigChange;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the configs that the operator raised, as advised, to extend the deadline of a failback (I24). It does so once for each stop, when
 * the standbys have caught up. Confined to the thread of {@link FailbackDeadlines}, which writes the same records; never waits for a source.
 */
public final class RaisedConfigs {
    private static final Logger LOG = LoggerFactory.getLogger(RaisedConfigs.class);

    /** A caught-up partition records that every 20 minutes. The rest is for the clocks of two sites. */
    private static final long CAUGHT_UP_MS = Duration.ofMinutes(30).toMillis();

    private final MirrorCalls calls;

    /** By mirror of this cluster, what its source replicates from this cluster. */
    private final Map<String, CompletableFuture<List<MirroredTopic>>> standbys = new HashMap<>();

    /** By mirror, the last successful response, which shows whether a source that is now unreachable is a standby. */
    private final Map<String, Map<UUID, MirroredTopic>> lastRead = new HashMap<>();

    private record Stop(DesiredTopic desired, TombstoneHistory history, TombstoneHistory.AfterStop stop) {}

    public RaisedConfigs(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Acts on the responses to the previous call, and returns the time until the next one. */
    public Duration run() {
        Map<String, Stop> stops = await(() -> calls.state().topic().read(this::unsettled));
        if (stops.isEmpty()) {
            standbys.clear();
            lastRead.clear();
        } else if (hasResponses()) {
            Map<String, Map<UUID, MirroredTopic>> read = new HashMap<>();
            standbys.forEach((mirror, response) -> {
                if (response.state() == Future.State.SUCCESS) {
                    read.put(mirror, MirroredTopics.byId(response.resultNow()));
                }
            });
            standbys.clear();
            List<String> mirrors = await(() -> calls.state().topic().read(StateView::mirrors));
            lastRead.putAll(read);
            lastRead.keySet().retainAll(mirrors);
            mirrors.stream()
                    .filter(mirror -> !read.containsKey(mirror))
                    .forEach(mirror -> stops.values().removeIf(followedBy(mirror)));
            settle(stops, read);
            mirrors.forEach(mirror -> standbys.put(
                    mirror, Calls.start(() -> calls.parts().source().opposite(mirror))));
        }
        return calls.parts().timing().discovery();
    }

    /** Returns whether every request of the previous call has ended. */
    boolean hasResponses() {
        return standbys.values().stream().allMatch(Future::isDone);
    }

    private Map<String, Stop> unsettled(StateView view) {
        Map<String, Stop> found = new HashMap<>();
        view.topics(calls.mirror()).forEach((name, topic) -> {
            if (topic.state() == Desired.STOPPED && !view.isDrilled(topic)) {
                TombstoneHistory history = TombstoneHistory.afterStop(view, topic);
                TombstoneHistory.AfterStop stop = history.stop();
                if (stop != null && stop.configs().atMs() > 0 && stop.configs().settledMs() <= topic.atMs()) {
                    found.put(name, new Stop(topic, history, stop));
                }
            }
        });
        return found.isEmpty() || Releases.isUpgraded(view, calls.nowMs()) ? found : Map.of();
    }

    /**
     * Selects the topics for which an unreachable source may be a standby. If it has not responded since this coordinator started, its
     * mirror on this cluster decides, so deleting that mirror retires it.
     */
    private Predicate<Stop> followedBy(String mirror) {
        Map<UUID, MirroredTopic> last = lastRead.get(mirror);
        if (last != null) {
            return stop -> Optional.ofNullable(last.get(stop.desired().topicId()))
                    .filter(MirroredTopic::isFollowing)
                    .isPresent();
        }
        return await(() -> calls.state().topic().read(view -> namedBy(view, mirror)));
    }

    private static Predicate<Stop> namedBy(StateView view, String mirror) {
        Set<String> own = Set.copyOf(view.topics(mirror).keySet());
        Optional<RecordValue.Mirror> definition = view.mirror(mirror);
        TopicPatterns includes =
                TopicPatterns.parse(definition.map(RecordValue.Mirror::includes).orElse(List.of()));
        TopicPatterns excludes =
                TopicPatterns.parse(definition.map(RecordValue.Mirror::excludes).orElse(List.of()));
        return stop -> {
            String topic = stop.desired().topic();
            return own.contains(topic) || (includes.matches(topic) && !excludes.matches(topic));
        };
    }

    private void settle(Map<String, Stop> stops, Map<String, Map<UUID, MirroredTopic>> read) {
        Map<UUID, MirroredTopic> reverse = read.getOrDefault(calls.mirror(), Map.of());
        stops.values()
                .removeIf(stop ->
                        reverse.isEmpty() || !reverse.containsKey(stop.desired().topicId()));
        if (stops.isEmpty()) {
            return;
        }
        Map<String, DestinationAccess.Topic> topics =
                calls.parts().destination().topics(stops.keySet());
        stops.values().removeIf(stop -> !isProtected(stop.desired(), topics, read));
        Map<String, ConfigChange> changes = new HashMap<>();
        calls.parts().configs().read(stops.keySet()).forEach((name, response) -> {
            Stop stop = Objects.requireNonNull(stops.get(name));
            Optional.ofNullable(response.configs())
                    .ifPresent(now -> changes.put(
                            name,
                            change(
                                    now,
                                    Objects.requireNonNull(
                                                    reverse.get(stop.desired().topicId()))
                                            .cleaner(),
                                    stop.stop().configs())));
        });
        Map<String, ConfigChange> needed = new HashMap<>(changes);
        needed.values().removeIf(ConfigChange::isEmpty);
        calls.parts().configs().alter(needed).forEach((name, refusal) -> {
            LOG.warn(
                    "mirror {}: cannot restore the compaction configs of {}; retrying: {}",
                    calls.mirror(),
                    name,
                    refusal.text());
            changes.remove(name);
        });
        List<StateRecord> records = new ArrayList<>();
        changes.forEach((name, change) -> records.add(settled(Objects.requireNonNull(stops.get(name)), change)));
        calls.state().write(records);
    }

    /** The former source must have caught up, and so must every other source that responds and replicates the topic. */
    private boolean isProtected(
            DesiredTopic own, Map<String, DestinationAccess.Topic> topics, Map<String, Map<UUID, MirroredTopic>> read) {
        DestinationAccess.Topic topic = topics.get(own.topic());
        long sinceMs = Math.max(own.atMs(), calls.nowMs() - CAUGHT_UP_MS);
        return topic != null
                && topic.id().equals(own.topicId())
                && read.entrySet().stream().allMatch(source -> {
                    MirroredTopic standby = source.getValue().get(topic.id());
                    return (standby == null || !standby.isFollowing())
                            ? !source.getKey().equals(calls.mirror())
                            : IntStream.range(0, topic.partitions().size())
                                    .mapToObj(standby.states()::get)
                                    .allMatch(state -> state != null
                                            && state.state() == StateName.MIRRORING
                                            && state.memory().contactMs() > sinceMs);
                });
    }

    /** After a switch back, this cluster's own stop has recorded the raised values, and only the standby knows the earlier ones. */
    private ConfigChange change(TopicConfigs now, CleanerConfigs... stops) {
        Map<String, String> set = new HashMap<>();
        Set<String> removed = new HashSet<>();
        Stream.of(stops)
                .sorted(Comparator.comparingLong(CleanerConfigs::atMs))
                .forEachOrdered(stop -> stop.advised(now.own(), now.inherited(), calls.nowMs()).stream()
                        .filter(key -> !set.containsKey(key) && !removed.contains(key))
                        .forEach(key -> Optional.ofNullable(stop.own().get(key))
                                .ifPresentOrElse(value -> set.put(key, value), () -> removed.add(key))));
        return new ConfigChange(set, removed);
    }

    private StateRecord settled(Stop one, ConfigChange change) {
        String topic = one.desired().topic();
        if (!change.isEmpty()) {
            LOG.info(
                    "mirror {}: the standby has caught up, so the compaction configs of {} are restored: {}",
                    calls.mirror(),
                    topic,
                    change);
        }
        long nowMs = Math.max(calls.nowMs(), one.desired().atMs() + 1);
        TombstoneHistory.AfterStop stop = one.stop();
        CleanerConfigs configs =
                new CleanerConfigs(stop.configs().own(), stop.configs().atMs(), nowMs, !change.isEmpty());
        return new StateRecord(
                new RecordKey.TombstoneHistory(calls.mirror(), topic, false),
                one.history()
                        .with(
                                new TombstoneHistory.AfterStop(
                                        stop.generation(), stop.uncleanedMs(), stop.cleaned(), configs),
                                nowMs));
    }
}
