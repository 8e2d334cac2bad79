// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that clients wrote to topics that are about to start and already exist on the destination. It only reads offsets and
 * both state topics, so the topics stay writable until the operator confirms. Each partition determines its exact truncation offset later.
 * Blocks.
 */
final class LocalSurvey {

    private final MirrorCalls calls;
    /** When both clusters last had the same records. */
    private final Map<TopicPartition, Long> contactsMs = new HashMap<>();

    /** The partitions that were empty at the later stop of both clusters. */
    private final Set<TopicPartition> emptyAtStop = new HashSet<>();

    /** Why the records of a partition could not be counted. */
    private final SortedMap<TopicPartition, Refusal> uncounted = new TreeMap<>(PartitionMaps.BY_NAME);

    private final Map<TopicPartition, PartitionId> ids = new HashMap<>();
    private final Map<TopicPartition, Integer> leaders = new HashMap<>();

    /** @param there topics of the destination, by name */
    LocalSurvey(MirrorCalls calls, Collection<SourceTopic> start, Map<String, DestinationAccess.Topic> there) {
        this.calls = calls;
        for (SourceTopic topic : start) {
            DestinationAccess.Topic here = there.get(topic.name());
            if (here != null) {
                here.partitions().forEach(partition -> {
                    TopicPartition name = new TopicPartition(topic.name(), partition.number());
                    ids.put(name, new PartitionId(calls.mirror(), here.id(), partition.number()));
                    leaders.put(name, partition.leader());
                });
            }
        }
    }

    /** Returns the last stop of each partition, by any mirror. */
    private Map<TopicPartition, Recorded> stops(StateView view) {
        Map<PartitionId, TopicPartition> wanted = new HashMap<>();
        ids.forEach((name, id) -> wanted.put(anyMirror(id), name));
        Map<TopicPartition, Recorded> stops = new HashMap<>();
        for (PartitionId id : view.partitions()) {
            TopicPartition name = wanted.get(anyMirror(id));
            if (name != null) {
                view.partition(id).ifPresent(state -> stops.merge(name, state, LocalSurvey::later));
            }
        }
        return stops;
    }

    /** Identifies the partition regardless of its mirror. */
    private PartitionId anyMirror(PartitionId id) {
        return new PartitionId(calls.mirror(), id.topicId(), id.partition());
    }

    private static Recorded later(Recorded one, Recorded two) {
        return Comparator.comparingInt(Recorded::stopEpoch).compare(one, two) > 0 ? one : two;
    }

    /**
     * Returns the records that were written to the topics on the destination.
     *
     * @param mayWait whether a stop in progress may be awaited, because the client writes that follow it are not known earlier
     * @return empty if a stop is in progress
     */
    Optional<LocalRecords> run(boolean mayWait) {
        if (ids.isEmpty()) {
            return Optional.of(LocalRecords.NONE);
        }
        Map<TopicPartition, Recorded> stops = await(() -> calls.parts().topic().read(this::stops));
        Known known = new Known(stops, calls.parts().destination().ends(Set.copyOf(ids.keySet())));
        return mayWait && !ids.keySet().stream().allMatch(known::isOpen)
                ? Optional.empty()
                : Optional.of(survey(known));
    }

    /**
     * Rejects a start unless {@link #run} has counted every partition. Otherwise the topic would be fenced, and only then fail for lack of
     * a confirmation.
     *
     * @throws RefusedException POSITION_UNREADABLE, REVERSE_NOT_STOPPED, REPLICAS_NOT_READY
     */
    void requireCounted() {
        if (!uncounted.isEmpty()) {
            Refusal first = uncounted.firstEntry().getValue();
            List<String> names =
                    uncounted.keySet().stream().map(TopicPartition::toString).toList();
            throw new RefusedException(new Refusal(
                    first.code(),
                    "cannot determine what the start would truncate in "
                            + NameList.of(names).stored() + ": " + first.text() + ". No topic was changed; "
                            + first.code().remedy().replace("MIRROR", calls.mirror()),
                    first.untilDown()));
        }
    }

    /** A stop or an election usually ends within seconds, so the rejection waits for it. */
    private static Refusal whyUncounted(SourcePosition position) {
        return switch (position) {
            case SourcePosition.Unreadable unreadable ->
                new Refusal(RefusalCode.POSITION_UNREADABLE, unreadable.detail(), true);
            case SourcePosition.Loop loop ->
                new Refusal(
                        RefusalCode.MIRROR_LOOP,
                        "the source has just started mirror " + loop.mirrors().get(0));
            case SourcePosition.ReverseNotStopped reverse ->
                new Refusal(
                        RefusalCode.REVERSE_NOT_STOPPED,
                        "mirror " + reverse.mirror() + " on the source is " + reverse.state(),
                        true);
            case SourcePosition.Known _, SourcePosition.Absent _, SourcePosition.Skipped _ ->
                new Refusal(RefusalCode.REPLICAS_NOT_READY, "no leader has reported the log's offsets", true);
        };
    }

    /** Returns the partitions that would fail behind their fence without {@code --overwrite-local}. */
    List<String> emptied(TruncationForecast forecast) {
        return ids.keySet().stream()
                .filter(partition -> !emptyAtStop.contains(partition))
                .map(TopicPartition::toString)
                .filter(name ->
                        forecast.obstacles().getOrDefault(name, Obstacle.NONE).kind() == Obstacle.Kind.FROM_SCRATCH)
                .toList();
    }

    /**
     * Rejects a preview whose truncations the storage bridge would reject.
     *
     * @throws RefusedException UPLOADED_DATA
     */
    static void requireTruncatable(MirrorCalls calls, LocalRecords local) {
        if (local.cuts().isEmpty()) {
            return;
        }
        List<String> uploaded = new ArrayList<>();
        calls.parts().destination().uploadedEnds(local.cuts().keySet()).forEach((partition, end) -> {
            if (local.cuts().getOrDefault(partition, end) < end) {
                uploaded.add(partition.toString());
            }
        });
        if (!uploaded.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.UPLOADED_DATA,
                    "the records to truncate in " + NameList.of(uploaded).stored()
                            + " are in tiered storage, which Kafka cannot"
                            + " truncate; select the other topics, and replicate these from scratch as in docs/deploy/storage-bridge.md");
        }
    }

    /**
     * Has the brokers check the truncations.
     *
     * @throws RefusedException REPLICAS_NOT_READY if one would have to wait
     */
    TruncationForecast forecast(LocalRecords local) {
        List<Map.Entry<TopicPartition, Long>> cuts = List.copyOf(local.cuts().entrySet());
        Map<String, Obstacle> found = new HashMap<>();
        List<Obstacle> results = calls.parts()
                .controller()
                .checkTruncations(cuts.stream().map(this::truncation).toList());
        for (int i = 0; i < cuts.size(); i++) {
            TopicPartition partition = cuts.get(i).getKey();
            found.put(partition.toString(), results.get(i).writtenAfter(contactsMs.getOrDefault(partition, 0L)));
        }
        Optional<String> waiting = new TruncationForecast(found).waiting();
        if (waiting.isPresent()) {
            throw new RefusedException(
                    RefusalCode.REPLICAS_NOT_READY,
                    "the destination cannot yet truncate " + waiting.get() + "; "
                            + RefusalCode.REPLICAS_NOT_READY.remedy());
        }
        local.tails().stream()
                .filter(tail -> local.cuts().getOrDefault(tail.partition(), tail.from())
                        <= tail.log().start())
                .forEach(tail -> found.compute(
                        tail.partition().toString(),
                        (name, checked) -> checked != null && emptyAtStop.contains(tail.partition())
                                ? TruncationForecast.emptyAtStop(checked)
                                : TruncationForecast.WHOLE_LOG));
        return new TruncationForecast(found);
    }

    private Truncation truncation(Map.Entry<TopicPartition, Long> cut) {
        PartitionId id = Objects.requireNonNull(ids.get(cut.getKey()));
        return new Truncation(id.topicId(), id.partition(), Math.max(0, cut.getValue()));
    }

    private record Known(Map<TopicPartition, Recorded> stops, Map<TopicPartition, Long> ends) {
        /** Returns whether clients can write to the partition, which requires that no stop is in progress. */
        boolean isOpen(TopicPartition partition) {
            Recorded last = stops.get(partition);
            return last == null || last.state() == StateName.STOPPED;
        }

        boolean isWritten(TopicPartition partition) {
            return isOpen(partition)
                    && ends.getOrDefault(partition, 0L)
                            > LocalRecords.from(stops.get(partition), new SourcePosition.Absent());
        }
    }

    /**
     * The source is queried for partitions with local writes, which it may have mirrored from the destination, and for the first partition
     * of each topic, which shows the cluster that took the topic over last.
     */
    private LocalRecords survey(Known known) {
        Map<TopicPartition, CompletableFuture<SourcePosition>> requested = new HashMap<>();
        Map<TopicPartition, Integer> led = new TreeMap<>(PartitionMaps.BY_NAME);
        ids.forEach((partition, id) -> {
            if (known.isWritten(partition)) {
                led.put(partition, leaders.getOrDefault(partition, -1));
            }
            if (known.isWritten(partition) || partition.partition() == 0) {
                requested.put(partition, calls.parts().source().position(id, partition.topic()));
            }
        });
        Map<TopicPartition, DestinationAccess.LogFigures> logs =
                led.isEmpty() ? Map.of() : calls.parts().destination().figures(led);
        Map<TopicPartition, SourcePosition> positions = new HashMap<>();
        requested.forEach((partition, answer) -> {
            try {
                positions.put(partition, await(() -> answer));
            } catch (NoAnswerException e) {
                positions.put(partition, new SourcePosition.Unreadable(String.valueOf(e.getMessage())));
            }
        });
        known.stops()
                .forEach((partition, stop) -> contactsMs.put(
                        partition,
                        Objects.requireNonNullElse(stop.position(), Position.NOTHING)
                                .contactMs()));
        positions.forEach((partition, position) -> {
            if (position instanceof SourcePosition.Known stop) {
                contactsMs.merge(partition, stop.contactMs(), Math::max);
            }
        });
        ids.keySet().stream()
                .filter(partition -> wasEmpty(known.stops().get(partition), positions.get(partition)))
                .forEach(emptyAtStop::add);
        return records(known, positions, logs);
    }

    private static boolean wasEmpty(@Nullable Recorded stop, @Nullable SourcePosition source) {
        if (stop != null && LocalRecords.isTakenOver(stop, source)) {
            return Objects.requireNonNullElse(stop.position(), Position.NOTHING).wasEmpty();
        }
        return source instanceof SourcePosition.Known known && known.wasEmpty();
    }

    private static boolean showsTakeover(Known known, TopicPartition partition) {
        return partition.partition() == 0 && known.stops().containsKey(partition);
    }

    private LocalRecords records(
            Known known,
            Map<TopicPartition, SourcePosition> positions,
            Map<TopicPartition, DestinationAccess.LogFigures> logs) {
        List<LocalRecords.Tail> tails = new ArrayList<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        Set<String> takenOver = new HashSet<>();

        for (TopicPartition partition : ids.keySet()) {
            Long end = known.ends().get(partition);
            SourcePosition position = positions.getOrDefault(partition, new SourcePosition.Absent());
            DestinationAccess.LogFigures log = logs.get(partition);
            if (!known.isOpen(partition)) {
                continue;
            }
            if ((known.isWritten(partition) || showsTakeover(known, partition))
                    && LocalRecords.isTakenOver(known.stops().get(partition), position)) {
                takenOver.add(partition.topic());
            }
            if (end == null || (known.isWritten(partition) && log == null) || !LocalRecords.isAnswer(position)) {
                ends.put(partition, 0L);
                uncounted.put(partition, whyUncounted(position));
            } else {
                ends.put(partition, end);
                Recorded stop = known.stops().get(partition);
                long from = LocalRecords.from(stop, position);
                if (log != null && end > Math.max(from, log.start())) {
                    long unused = stop == null ? 0 : stop.unusedBetween(Math.max(from, log.start()), end);
                    tails.add(new LocalRecords.Tail(partition, from, end, log, unused));
                }
            }
        }
        return new LocalRecords(ends, tails, takenOver, uncounted.size(), cuts(known, tails, takenOver));
    }

    /** A topic that was taken over on the destination is truncated to where mirroring stopped, which is below its mark. */
    private static Map<TopicPartition, Long> cuts(Known known, List<LocalRecords.Tail> tails, Set<String> takenOver) {
        Map<TopicPartition, Long> cuts = new HashMap<>();
        tails.forEach(tail -> cuts.put(tail.partition(), tail.from()));
        known.stops().forEach((partition, stop) -> {
            Position position = stop.position();
            if (takenOver.contains(partition.topic()) && position != null && position.isKnown()) {
                cuts.put(partition, position.lmo());
            }
        });
        return cuts;
    }
}
