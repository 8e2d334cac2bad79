// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.requests.Obstacle.Cause;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.watch.LostBeginnings;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.Skipped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Serves a {@link PromotionCheck} (hazards.md#early-promotion). Every check reads both clusters, because recorded
 * progress can be old. It changes only what discovery and the syncs change: mirrorctl stops the topics. Confined to
 * one thread; blocks for one check at a time.
 */
public final class Promotion extends RepeatedCheck.Check {
    /** Producers that wrote within this time, by the source's clock, are reported. */
    private static final Duration LATELY = Duration.ofMinutes(1);

    private final Surveyor surveyor;
    private final MirrorCalls calls;
    private final List<GroupSync> syncs;
    private final List<Rounds> settings;
    private final PromotionCheck request;
    private final QuietPeriod quiet;
    private String lastWrites = "";

    /**
     * @param syncs the syncs of group offsets
     * @param settings the syncs of configs and ACLs
     */
    public Promotion(Surveyor surveyor, List<GroupSync> syncs, List<Rounds> settings, PromotionCheck request) {
        this.settings = settings;
        this.surveyor = surveyor;
        this.calls = surveyor.calls();
        this.syncs = syncs;
        this.request = request;
        this.quiet = new QuietPeriod(Duration.ofMillis(request.quietMs()));
    }

    @Override
    Duration pause() {
        return Duration.ofSeconds(1);
    }

    @Override
    RepeatedCheck.Compared once(Duration limit) {
        long beganNs = calls.parts().nanos().getAsLong();
        Surveyor.Surveyed surveyed = surveyor.survey(request.topics(), limit);
        long endedNs = calls.parts().nanos().getAsLong();
        RecordsLeft records = RecordsLeft.read(calls, surveyed.survey(), surveyed.facts(), request.stoppedMs());
        List<String> topics = records.withoutReversed(calls);
        Map<TopicPartition, Long> ends = records.ends(topics);
        List<Obstacle> found = new ArrayList<>();
        topics.forEach(topic -> found.addAll(records.of(topic)));
        if (!request.afterStop()) {
            awaitQuiet(quiet.take(ends, beganNs, endedNs), found);
        }
        List<String> notes = new ArrayList<>();
        if (found.isEmpty() && !request.afterStop()) {
            // A round that fails is a finding, which the operator can accept.
            settings.forEach(Rounds::next);
            compareHistory(ends.keySet(), found, notes);
        }
        GroupsLeft groups = new GroupsLeft(ends, rule());
        if (found.isEmpty() || (request.afterStop() && Obstacle.anyLasts(found))) {
            groups.check(calls, surveyed.facts(), syncs, false);
            found.addAll(groups.obstacles());
        }
        notes.addAll(groups.notes());
        return new RepeatedCheck.Compared(found, records.done(ends.keySet(), notes));
    }

    private GroupsLeft.Rule rule() {
        if (request.afterStop()) {
            return GroupsLeft.Rule.PROMOTED;
        }
        return request.confirmConsumers() ? GroupsLeft.Rule.PROMOTING_CONFIRMED : GroupsLeft.Rule.PROMOTING;
    }

    /** Older records that only the source has are left behind too, which needs an operator's choice. */
    private void compareHistory(Set<TopicPartition> partitions, List<Obstacle> found, List<String> notes) {
        Set<String> names = new HashSet<>();
        partitions.forEach(partition -> names.addAll(List.of("partition " + partition, "topic " + partition.topic())));
        for (Skipped one : new LostBeginnings(calls).rounds().now()) {
            String name = one.kind() + " " + one.name();
            if (names.contains(name) && !SyncReason.isProblem(one.reason())) {
                notes.add(name + " " + one.text());
            } else if (names.contains(name) && !request.assessed()) {
                found.add(Obstacle.lasting(one, name + " " + one.text()));
            }
        }
    }

    private void awaitQuiet(Set<TopicPartition> written, List<Obstacle> found) {
        if (!written.isEmpty()) {
            lastWrites = PromotionReport.writes(written, producers(written));
        }
        if (quiet.elapsed()) {
            lastWrites = "";
        } else if (!lastWrites.isEmpty()) {
            found.add(0, Obstacle.passing(Cause.NOT_QUIET, lastWrites));
        } else if (found.isEmpty()) {
            found.add(Obstacle.passing(
                    Cause.NOT_QUIET, "the quiet period of " + request.quietMs() + " ms has not elapsed"));
        }
    }

    /** The producers are optional detail: the partitions are reported even without them. */
    private Map<TopicPartition, List<String>> producers(Set<TopicPartition> written) {
        try {
            SourceAdmin source = calls.source().admin();
            return source.producers(written, calls.nowMs() - LATELY.toMillis());
        } catch (NoAnswerException e) {
            return Map.of();
        }
    }
}
