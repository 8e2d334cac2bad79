// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.watch.LostBeginnings;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.DaemonRequest.SwitchoverCheck;
import io.kmirrord.model.view.PromotionOutcome;
import io.kmirrord.model.view.RecordValue.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Serves a {@link SwitchoverCheck}. It needs no quiet period, because mirrorctl has the source fenced before it relies on
 * the result. Confined to one thread; blocks.
 */
public final class Switchover extends RepeatedCheck.Check {
    private static final long LISTING_MS = 5_000;

    private final Surveyor surveyor;
    private final List<GroupSync> offsets;
    private final List<Rounds> settings;
    private final SwitchoverCheck request;

    /** The source's high watermarks at the previous check. */
    private Map<TopicPartition, Long> before = Map.of();

    /**
     * @param offsets the syncs of group offsets
     * @param settings the syncs of configs and ACLs
     */
    public Switchover(Surveyor surveyor, List<GroupSync> offsets, List<Rounds> settings, SwitchoverCheck request) {
        this.surveyor = surveyor;
        this.offsets = offsets;
        this.settings = settings;
        this.request = request;
    }

    private boolean afterStop() {
        return request.stoppedMs() != PromotionCheck.BEFORE_STOP;
    }

    private boolean producersWait() {
        return request.fenced() && !afterStop();
    }

    @Override
    Duration pause() {
        return Duration.ofMillis(producersWait() ? 100 : 1_000);
    }

    @Override
    RepeatedCheck.Compared once(Duration limit) {
        MirrorCalls calls = surveyor.calls();
        Surveyor.Surveyed surveyed = surveyor.survey(request.topics(), limit);
        SourceSurvey survey = request.fenced() ? surveyed.survey() : keptUp(surveyed.survey());
        RecordsLeft records = RecordsLeft.read(calls, survey, surveyed.facts(), request.stoppedMs());
        List<String> topics = records.withoutReversed(calls);
        Map<TopicPartition, Long> ends = records.ends(topics);
        List<Obstacle> found = new ArrayList<>();
        topics.forEach(topic -> found.addAll(records.of(topic)));
        List<String> notes = new ArrayList<>(surveyed.notes());
        if (found.isEmpty() && !request.fenced()) {
            syncSettings(notes);
            // Renews the report that mirrorctl assesses.
            new LostBeginnings(calls).rounds().now();
        }
        if (found.isEmpty()) {
            GroupsLeft groups = new GroupsLeft(ends, rule());
            groups.check(calls, surveyed.facts(), offsets, request.fenced());
            found.addAll(groups.obstacles());
            notes.addAll(groups.notes());
        }
        Outcome done = records.done(ends.keySet(), notes);
        if (found.isEmpty() && !producersWait()) {
            PromotionOutcome response = PromotionOutcome.of(done.details())
                    .withTransactionalIds(
                            TransactionalIds.describe(calls.source()::admin, ends.keySet(), listingLimit()));
            done = new Outcome(done.done(), done.message(), done.nodeId(), done.atMs(), response.details());
        }
        return new RepeatedCheck.Compared(found, done);
    }

    /** The listing is only informational, so it must leave time to write the outcome. */
    private Duration listingLimit() {
        long leftMs = request.expiresMs() - surveyor.calls().nowMs();
        return Duration.ofMillis(Math.max(0, Math.min(LISTING_MS, leftMs / 4)));
    }

    private GroupsLeft.Rule rule() {
        if (afterStop()) {
            return GroupsLeft.Rule.SWITCHED;
        }
        return request.confirmConsumers() ? GroupsLeft.Rule.SWITCHING_CONFIRMED : GroupsLeft.Rule.SWITCHING;
    }

    /** Runs before the fence, because these syncs can take long. */
    private void syncSettings(List<String> notes) {
        settings.stream()
                .flatMap(sync -> sync.now().stream())
                .filter(skipped -> SyncReason.isProblem(skipped.reason()))
                .forEach(skipped ->
                        notes.add("not synced: " + skipped.kind() + " " + skipped.name() + ": " + skipped.text()));
    }

    /** Counts a partition as caught up if the destination has all records that the source had at the previous check. */
    private SourceSurvey keptUp(SourceSurvey survey) {
        Map<TopicPartition, Long> now = new HashMap<>();
        Map<String, SourceSurvey.Topic> topics = new HashMap<>();
        survey.topics().forEach((name, topic) -> {
            List<SourceSurvey.Partition> partitions = new ArrayList<>();
            for (SourceSurvey.Partition one : topic.partitions()) {
                TopicPartition partition = new TopicPartition(name, partitions.size());
                if (one.highWatermark() != SourceSurvey.UNKNOWN) {
                    now.put(partition, one.highWatermark());
                }
                partitions.add(keptUp(one, before.getOrDefault(partition, one.highWatermark())));
            }
            topics.put(
                    name,
                    new SourceSurvey.Topic(topic.id(), topic.matching(), partitions, topic.skipped(), topic.unread()));
        });
        before = now;
        return new SourceSurvey(topics, survey.atMs());
    }

    private static SourceSurvey.Partition keptUp(SourceSurvey.Partition offsets, long target) {
        long common = Math.min(offsets.highWatermark(), offsets.destinationEnd());
        return common != SourceSurvey.UNKNOWN && common >= target
                ? new SourceSurvey.Partition(Math.min(offsets.logStart(), common), common, common, common)
                : offsets;
    }
}
