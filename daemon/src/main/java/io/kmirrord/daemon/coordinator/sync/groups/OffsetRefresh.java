// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recommits unchanged group offsets on the destination, long before the brokers expire them. Expiry counts from the last commit: if a topic
 * is idle, or the source has been unreachable for days, a failover would leave groups with offsets that are about to expire. Stops do not
 * do this, because several daemons stop partitions at the same time and would fence each other.
 *
 * <p>Groups that the source has deleted are not refreshed, so that they expire on the destination too. Confined to one thread; blocks.
 */
final class OffsetRefresh {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetRefresh.class);
    /** The divisor of the offset retention time that gives the refresh interval. */
    private static final int PART = 20;
    /** Soon after a change of the mirror's coordinator, which does not know when the last refresh was; not while brokers roll. */
    private static final Duration FIRST = LongTimers.of(Duration.ofMinutes(10));

    /** The delay after a failed refresh. */
    private static final Duration AGAIN = Duration.ofSeconds(30);

    /** A FAILED partition can be failed over like any other, even days later. */
    private static final Set<StateName> REFRESHED =
            EnumSet.of(StateName.MIRRORING, StateName.PAUSING, StateName.PAUSED, StateName.FAILED);

    private final GroupSync.Parts parts;
    private final OffsetOrigins origins;
    private long dueMs = -1;

    OffsetRefresh(GroupSync.Parts parts, OffsetOrigins origins) {
        this.origins = origins;
        this.parts = parts;
    }

    /**
     * Refreshes the offsets if that is due. Failed refreshes are retried later.
     *
     * @param round the latest state of both clusters; null if the source could not be read, and then all groups are refreshed
     */
    void run(@Nullable GroupRound round) {
        long nowMs = parts.state().nowMs();
        if (parts.type() != GroupType.CONSUMER || (dueMs >= 0 && nowMs < dueMs)) {
            return;
        }
        boolean first = dueMs < 0;
        try {
            long interval = parts.destination().retention().toMillis() / PART;
            dueMs = nowMs + (first ? Math.min(interval, FIRST.toMillis()) : interval);
            if (!first) {
                refresh(pair -> round == null || round.mayBeAtSource(pair));
            }
        } catch (RuntimeException e) {
            dueMs = nowMs + AGAIN.toMillis();
            LOG.warn(
                    "mirror {}: failed to recommit group offsets to keep them from expiring; retrying: {}",
                    parts.state().mirror(),
                    Problems.text(e instanceof NoAnswerException failed ? failed.reason() : e));
        }
    }

    private void refresh(Predicate<Pair> which) {
        // The id is taken first, as in a round, so that a stop after the reads causes this commit to be rejected.
        parts.commits().begin();
        GroupFacts facts = parts.facts();
        GroupSettings settings = facts.settings();
        if (settings == null) {
            return;
        }
        ClusterGroups here = parts.destination();
        GroupScope scope = new GroupScope(settings);
        GroupList local = here.list(scope);
        GroupOffsets present = here.offsets(StopRound.wanted(scope, local));
        VanishedOffsets vanished =
                new VanishedOffsets(facts, origins, parts.state().nowMs());
        Map<String, Map<String, Long>> kept = new HashMap<>();
        Predicate<Pair> isKept = pair ->
                kept.computeIfAbsent(pair.partition().topic(), vanished::kept).containsKey(pair.group());
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = unchanged(facts, present, which.or(isKept));
        if (commits.isEmpty()) {
            return;
        }
        Map<String, CommitRefusal> refused = parts.commits().commit(commits);
        LOG.debug(
                "mirror {}: offsets of {} groups committed again, {} refused",
                parts.state().mirror(),
                commits.size(),
                refused.size());
    }

    private static Map<String, Map<TopicPartition, OffsetAndMetadata>> unchanged(
            GroupFacts facts, GroupOffsets present, Predicate<Pair> which) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = new HashMap<>();
        present.offsets()
                .forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
                    StateName state = facts.states().getOrDefault(partition, StateName.UNKNOWN);
                    if (REFRESHED.contains(state) && which.test(new Pair(group, partition))) {
                        commits.computeIfAbsent(group, name -> new HashMap<>()).put(partition, offset.toCommit());
                    }
                }));
        return commits;
    }
}
