// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.sync.configs.RetentionConfigs;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Claims topics for a mirror before they are created, so that at most one of two mirrors that discover the same topic concurrently gets it.
 * Their records are in different partitions of the state topic, so they are not ordered. Each mirror therefore writes its desired state,
 * reads the whole state topic to its end, and requests the creation only if no other mirror claims the topic. The mirror that wrote the
 * later claim sees both claims, and withdraws its own. If both mirrors see both claims, both withdraw, and retry after different delays. A
 * claim is won permanently once its configs are recorded, before the topic is created; a successor then creates any missing topics.
 * Confined to one thread; blocks.
 */
public final class Claims {
    private final MirrorCalls calls;
    private final Runnable written;
    private final CreationRetries retries = new CreationRetries();

    /** @param written runs after each write of topics */
    public Claims(MirrorCalls calls, Runnable written) {
        this.calls = calls;
        this.written = written;
    }

    /**
     * Result of a write.
     *
     * @param lost topics that another mirror has, or whose name another topic keeps, with the reports about them
     * @param created topics
     * @param failed why others could not be created
     */
    record Result(Map<String, Refusal> lost, Set<String> created, Map<String, String> failed) {}

    CreationRetries retries() {
        return retries;
    }

    /**
     * Claims in the state topic.
     *
     * @param lost topics that another mirror has, with the reports about them
     * @param withdrawn desired states that are removed, so that the topics can be discovered again; excludes topics that have been stopped
     *     since
     */
    record Check(Map<String, Refusal> lost, List<RecordKey.MirrorTopic> withdrawn) {}

    /** Reads a view, on its thread. */
    static Check check(StateView view, String mirror, Map<String, CreateTopic> requests) {
        Map<String, String> elsewhere = MirrorFacts.elsewhere(view, mirror);
        Map<String, Refusal> lost = new TreeMap<>();
        List<RecordKey.MirrorTopic> withdrawn = new ArrayList<>();
        requests.forEach((topic, request) -> {
            String why = elsewhere.get(topic);
            boolean won = view.get(new RecordKey.ConfigSync(
                            mirror, topic, request.fence().generation()))
                    .isPresent();
            if (why == null || won) {
                return;
            }
            lost.put(topic, alsoClaimed(topic, why));
            if (view.desired(mirror, topic)
                    .filter(desired -> desired.state() == Desired.MIRRORING)
                    .isPresent()) {
                view.desiredKeys(mirror, topic).stream()
                        .filter(key -> key.generation() == request.fence().generation())
                        .forEach(withdrawn::add);
            }
        });
        return new Check(lost, withdrawn);
    }

    private static Refusal alsoClaimed(String topic, String why) {
        return Refusal.topic(
                RefusalCode.ALSO_CLAIMED,
                topic,
                "was claimed by two mirrors concurrently, and this mirror skips it for now: " + why);
    }

    /**
     * Writes records, claims their topics, and creates those that were won. After a failure, the next job claims the same topics again.
     *
     * @param replaceEmpty whether the operator allowed a {@link TopicReplacement}
     */
    Result write(
            List<StateRecord> records, Map<String, CreateTopic> requests, boolean replaceEmpty, StartAccess access) {
        records.forEach(Claims::requireFit);
        // Before the write, after which the partitions of existing topics make a new mirror look like an old one.
        boolean followsDefaults = !requests.isEmpty()
                && calls.state().readOwn(view -> RetentionConfigs.areFollowedBy(view, calls.mirror()));
        access.restrictExisting();
        calls.state().write(records);
        if (requests.isEmpty()) {
            written.run();
            return new Result(Map.of(), Set.of(), Map.of());
        }
        Check check = calls.state().read(view -> check(view, calls.mirror(), requests));
        Map<String, CreateTopic> won = new TreeMap<>(requests);
        won.keySet().removeAll(check.lost().keySet());
        List<StateRecord> all = new ArrayList<>();
        check.withdrawn().forEach(key -> all.add(new StateRecord(key, null)));
        won.values().forEach(request -> all.add(TopicWrites.taken(request, followsDefaults, calls.nowMs())));
        calls.state().write(all);
        written.run();
        // Every broker applies the metadata log in order, so none has the topic without its ACLs.
        Map<String, String> unrestricted = access.restrict(won.keySet());
        won.keySet().removeAll(unrestricted.keySet());
        Map<String, String> failed = TopicCreation.create(calls.parts().controller(), won.values());
        Map<String, Refusal> lost = new TreeMap<>(check.lost());
        if (replaceEmpty) {
            Map<String, Refusal> kept = new TopicReplacement(calls).run(won, failed);
            // Withdrawn, so that the same command can be repeated.
            calls.state()
                    .write(Stream.concat(records.stream(), all.stream())
                            .filter(record -> kept.keySet().stream().anyMatch(topic -> isClaim(record.key(), topic)))
                            .map(record -> new StateRecord(record.key(), null))
                            .toList());
            won.keySet().removeAll(kept.keySet());
            lost.putAll(kept);
            access.withdraw(kept.keySet());
        }
        failed.putAll(unrestricted);
        Set<String> created = new TreeSet<>(won.keySet());
        created.removeAll(failed.keySet());
        created.forEach(retries::forget);
        failed.forEach((topic, why) -> retries.failed(topic, why, calls.nowMs()));
        return new Result(lost, created, failed);
    }

    /**
     * Withdraws the claims of excluded topics whose creation has failed. A stop would not do: it outlasts the exclusion, and the stop of a
     * mirror's only topic moves clients to this cluster.
     *
     * @param destination described after the failures, because a creation whose response was lost can have succeeded
     * @return the withdrawn topics
     */
    Set<String> withdrawExcluded(MirrorFacts facts, StartScope scope, DestinationAccess.Described destination) {
        Set<String> withdrawn = new TreeSet<>();
        List<RecordKey> keys = new ArrayList<>();
        for (String topic : retries.problems().keySet()) {
            StateView.DesiredTopic own = facts.own().get(topic);
            DestinationAccess.Topic there = destination.topics().get(topic);
            if (own == null
                    || own.state() != Desired.MIRRORING
                    || !scope.excludes(topic)
                    || destination.unreadable().containsKey(topic)
                    || (own.topicId() != null && facts.withState().contains(own.topicId()))
                    || (there != null && there.id().equals(own.topicId()))) {
                continue;
            }
            // A later revision is a concurrent stop or pause, which must stay.
            keys.addAll(calls.state()
                    .readOwn(view -> view.desiredKeys(calls.mirror(), topic).stream()
                            .filter(key -> key.generation() == own.generation()
                                    && key.revision() <= own.desired().revision())
                            .toList()));
            keys.add(new RecordKey.ConfigSync(calls.mirror(), topic, own.generation()));
            withdrawn.add(topic);
        }
        if (!withdrawn.isEmpty()) {
            calls.state()
                    .write(keys.stream().map(key -> new StateRecord(key, null)).toList());
            withdrawn.forEach(retries::forget);
        }
        return withdrawn;
    }

    /** A write that is too large would be retried until the request expires, without an outcome. */
    static void requireFit(StateRecord record) {
        long bytes = RecordSize.of(record);
        if (bytes > RecordSize.MAX_BYTES) {
            String size = " would have " + bytes + " bytes; accepted: at most " + RecordSize.MAX_BYTES + ". ";
            throw new RefusedException(
                    RefusalCode.STATE_NOT_WRITTEN,
                    record.key() instanceof RecordKey.MirrorTopic desired
                            ? "the desired state of topic '" + desired.topic() + "'" + size
                                    + "It holds an offset for each partition: start the topic without --from, and delete it on the destination first if it exists there and its records are not needed"
                            : "the mirror's definition" + size
                                    + "Use patterns instead of long lists of topic names, or several mirrors");
        }
    }

    private static boolean isClaim(RecordKey key, String topic) {
        return (key instanceof RecordKey.MirrorTopic desired && desired.topic().equals(topic))
                || (key instanceof RecordKey.ConfigSync configs
                        && configs.topic().equals(topic));
    }
}
