// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Request to daemons. The interfaces that extend it specify the recipient. Immutable. Class and component names are those of the JSON. */
public sealed interface DaemonRequest extends RecordValue {
    /** Wall clock time after which the request is ignored. */
    long expiresMs();

    /** Request to the mirror's coordinator to start topics, or to preview a start. */
    sealed interface TopicStart extends DaemonRequest {
        StartRequest start();
    }

    /** Any other request to the mirror's coordinator. */
    sealed interface CoordinatorRequest extends DaemonRequest {}

    /** Request to the daemon of one node. */
    sealed interface NodeRequest extends DaemonRequest {
        int nodeId();
    }

    /**
     * Start topics of the mirror, its new patterns included. The response is a {@link StartOutcome}.
     *
     * @param includes topic names and RE2 patterns; empty: those that the mirror has
     * @param excludes in the same form; they take precedence over {@code includes}
     * @param generation of the topics that start, above all earlier ones
     * @param confirmedLoss how many records that were written on the destination may be truncated, in all topics together
     * @param fromMs first record of new topics: {@link #EARLIEST}, {@link #LATEST}, or the oldest since this wall clock
     * @param replaceEmpty whether another destination topic of the same name is deleted if it was never written to
     * @param confirmConsumers whether partitions may be truncated although groups with members consume them
     * @param acceptWiderAccess whether the mirror is to store that its topics may be more open than on the source
     */
    record StartRequest(
            List<String> includes,
            List<String> excludes,
            long generation,
            boolean overwriteLocal,
            boolean confirmCut,
            long confirmedLoss,
            long fromMs,
            long expiresMs,
            boolean replaceEmpty,
            boolean confirmConsumers,
            boolean acceptWiderAccess)
            implements TopicStart {
        /** All records that the source has. */
        public static final long EARLIEST = -2;
        /** Records that are written from now on, and those of open transactions. */
        public static final long LATEST = -1;

        public StartRequest {
            includes = List.copyOf(includes);
            excludes = List.copyOf(excludes);
        }

        /** Creates a request that replaces no topic and does not confirm active consumers. */
        public StartRequest(
                List<String> includes,
                List<String> excludes,
                long generation,
                boolean overwriteLocal,
                boolean confirmCut,
                long confirmedLoss,
                long fromMs,
                long expiresMs) {
            this(
                    includes,
                    excludes,
                    generation,
                    overwriteLocal,
                    confirmCut,
                    confirmedLoss,
                    fromMs,
                    expiresMs,
                    false,
                    false,
                    false);
        }

        @Override
        public StartRequest start() {
            return this;
        }
    }

    /**
     * Preview a start, and change nothing. The response is a
     * {@link PreviewOutcome}.
     */
    record StartPreview(StartRequest start, long expiresMs) implements TopicStart {}

    /**
     * Obsolete request of release 0.1. It is decoded only so that it can be deleted after it expires.
     */
    record FormerRequest(long expiresMs) implements DaemonRequest {}

    /**
     * Find out whether a promotion leaves anything behind. Before the stop: run discovery, wait until the source is idle and
     * the destination has all of its records, and sync the groups. After the stop: compare again.
     * The response is a {@link PromotionOutcome}.
     *
     * @param topics topic names and RE2 patterns; empty: all that the mirror has or matches
     * @param quietMs for how long the source's end offsets must be unchanged before the stop
     * @param stoppedMs {@link #BEFORE_STOP}, or the {@code atMs} of the desired states that the promotion wrote
     * @param assessed whether mirrorctl applies the {@code MoveTable} afterwards, so that the operator can accept a finding
     * @param confirmConsumers whether a group may be left unsynced because it runs on both clusters
     */
    record PromotionCheck(
            List<String> topics,
            long quietMs,
            long stoppedMs,
            long expiresMs,
            boolean assessed,
            boolean confirmConsumers)
            implements CoordinatorRequest {
        public static final long BEFORE_STOP = -1;

        public static final int DEFAULT_QUIET_SECONDS = 10;

        public PromotionCheck {
            topics = List.copyOf(topics);
        }

        /** Creates a request that confirms no consumers. */
        public PromotionCheck(List<String> topics, long quietMs, long stoppedMs, long expiresMs, boolean assessed) {
            this(topics, quietMs, stoppedMs, expiresMs, assessed, false);
        }

        public boolean afterStop() {
            return stoppedMs != BEFORE_STOP;
        }
    }

    /**
     * A {@link PromotionCheck} for a switchover, during which clients keep running. It has the same outcome.
     *
     * @param topics topic names and RE2 patterns; empty: all that the mirror has or matches
     * @param fenced whether the source's topics are closed; before that, the mirror only has to keep up
     * @param confirmConsumers whether a group may be left unsynced because it has members or later offsets on the destination
     * @param stoppedMs as in {@link PromotionCheck}
     */
    record SwitchoverCheck(
            List<String> topics, boolean fenced, boolean confirmConsumers, long stoppedMs, long expiresMs)
            implements CoordinatorRequest {

        public SwitchoverCheck {
            topics = List.copyOf(topics);
        }
    }

    /**
     * Write the hold of a switchover on its source, and wait until it has taken effect on the node. Without topics,
     * the response is a {@link HoldOutcome}.
     *
     * @param topicIds empty: only report
     * @param hold in its stored form
     * @param moved the listeners and principals to move, if the hold is committed
     * @param force also release a hold that is committed
     */
    record HoldRequest(int nodeId, List<UUID> topicIds, String hold, List<String> moved, boolean force, long expiresMs)
            implements NodeRequest {

        public HoldRequest {
            topicIds = List.copyOf(topicIds);
            moved = List.copyOf(moved);
        }
    }

    /**
     * Write an RPO limit on its source, and wait until the node applies it. If there are no topics, the details of the outcome
     * are {@link RpoOutcome.Listed}.
     *
     * @param limit in its stored form; an enforced one without principals keeps the stored principals
     */
    record RpoRequest(int nodeId, List<UUID> topicIds, String limit, long expiresMs) implements NodeRequest {

        public RpoRequest {
            topicIds = List.copyOf(topicIds);
        }
    }

    /**
     * Check that the node's broker leads stopped partitions and would admit a client's write to them; nothing is written. The
     * details of an outcome that is done are the {@link ClosedPartitions}.
     *
     * @param mirroredEnds by topic id and partition, the offset below which an open transaction is a mirrored one
     */
    record WriteCheck(int nodeId, Map<UUID, Map<Integer, Long>> mirroredEnds, long expiresMs) implements NodeRequest {

        public WriteCheck {
            mirroredEnds = Map.copyOf(mirroredEnds);
        }
    }

    /**
     * Restrict the readers of a topic's recovered topic to those of the topic itself. The outcome is done if it is no more open.
     *
     * @param replayer the principal that replays the records; empty if it is unknown
     */
    record RestrictRecovered(int nodeId, String topic, String replayer, long expiresMs) implements NodeRequest {}

    /**
     * Find out whether the source's leaders respond for the partitions that the node's broker leads. The outcome is done if all do, and
     * not done if the source is unreachable. Otherwise there is none.
     *
     * @param topicIds empty: all topics of the mirror that are not stopped, or are stopped for a drill
     */
    record LeaderProbe(int nodeId, List<UUID> topicIds, long expiresMs) implements NodeRequest {

        /** Key among the details of an outcome that is done: the number of partitions. */
        public static final String PARTITIONS = "partitions";

        public LeaderProbe {
            topicIds = List.copyOf(topicIds);
        }
    }

    /** Test that every source broker accepts RPO confirmations. The outcome's details are {@link RpoOutcome.Probed}. */
    record RpoProbe(int nodeId, long expiresMs) implements NodeRequest {}

    /**
     * Report the partitions whose source leader has an attempt's RPO limit, and has used less than half of it. The details of
     * the outcome are {@link RpoOutcome.Checked}.
     *
     * @param enforced whether the leader must also enforce the limit
     */
    record RpoCheck(int nodeId, long attempt, boolean enforced, long expiresMs) implements NodeRequest {
        /** In place of an attempt: respond with {@link RpoOutcome.Unreleased}. */
        public static final long UNRELEASED = -1;
    }

    /**
     * Request to discover new topics and partitions, and to sync groups, configs and ACLs, immediately. The response is a
     * {@link SyncOutcome}.
     */
    record SyncRequest(long expiresMs) implements CoordinatorRequest {}

    /**
     * Compare the source with the destination, and change nothing. The outcome's details are those of
     * {@link io.kmirrord.model.diff.DiffAnswer}; those of an outcome that is not done hold {@code code}.
     *
     * @param topics topic names and RE2 patterns; empty: all of the mirror
     * @param subjects names of {@link io.kmirrord.model.diff.Subject}; those of a later release are possible
     */
    record DiffRequest(List<String> topics, List<String> subjects, long expiresMs) implements CoordinatorRequest {
        public DiffRequest {
            topics = List.copyOf(topics);
            subjects = List.copyOf(subjects);
        }
    }

    /**
     * Run discovery, then read the source's offsets. The outcome has the lines of a
     * {@link io.kmirrord.model.survey.SourceSurvey} in its parts; the details of one that is not done hold {@code code}.
     *
     * @param topics topic names and RE2 patterns; empty: all that the mirror has or matches
     */
    record SurveyRequest(List<String> topics, long expiresMs) implements CoordinatorRequest {
        public SurveyRequest {
            topics = List.copyOf(topics);
        }
    }

    /** Evaluate the readiness for a disaster, and change nothing. The outcome's details are those of {@code ReadinessCodec}. */
    record ReadinessRequest(long expiresMs) implements CoordinatorRequest {}

    /**
     * Find a transactionally consistent recovery point, and fail over to it. The outcome is done once the partitions may open,
     * or, for a preview, if there is such a point. Its details are those of {@link RecoveryPoint}, and are empty if an earlier
     * request had completed the failover. The details of an outcome that is not done hold {@code code}.
     *
     * @param topics topic names and RE2 patterns; empty: all of the mirror that are not stopped
     * @param preview change nothing
     */
    record ConsistentFailover(List<String> topics, boolean preview, long expiresMs) implements CoordinatorRequest {
        /** Code: nothing was changed, for the reason in the message. */
        public static final String NO_RECOVERY_POINT = "NO_RECOVERY_POINT";

        /** Code: the failover has started and continues in the background; the message says what it waits for. */
        public static final String UNFINISHED = "UNFINISHED";

        /** Code: a plain stop has opened topics of this failover, so the result is not consistent. */
        public static final String ABANDONED = "ABANDONED";

        public ConsistentFailover {
            topics = List.copyOf(topics);
        }

        /** Returns the same request with the default of each option. */
        public ScopedFailover scoped() {
            return new ScopedFailover(topics, List.of(), ScopedFailover.UNCONFIRMED, preview, expiresMs);
        }
    }

    /**
     * A {@link ConsistentFailover} with further options. The details of both also have the
     * {@link RecoverySets} of a preview, and of a rejection that a search caused.
     *
     * @param excludes topic names and RE2 patterns, which take precedence over {@code topics}
     * @param confirmedOffsets the most offsets that a failover which needs a confirmation may truncate, or {@link #UNCONFIRMED}
     * @param offsetGap as in {@link io.kmirrord.statemachine.DesiredState}, or {@link #SAME_GAP}
     * @param smallerGaps by topic, the exceptions from {@code offsetGap}
     */
    record ScopedFailover(
            List<String> topics,
            List<String> excludes,
            long confirmedOffsets,
            boolean preview,
            long expiresMs,
            long offsetGap,
            Map<String, Long> smallerGaps,
            Sets sets)
            implements CoordinatorRequest {
        /** The ways in which the sets of topics can depend on each other. The names are stored. */
        public enum Sets {
            /** Nothing changes unless every selected topic has a recovery point. */
            ALL_OR_NONE,
            /** Each set with a recovery point fails over, and the outcome is a {@code SetsOutcome}. Topics outside every set are ignored. */
            EACH,
            /** As {@link #EACH}, but a set also stays read-only if its transactions use a topic that is not rewound with it. */
            EACH_WHOLE
        }

        public static final long UNCONFIRMED = -1;
        /** An unfinished failover keeps its offset gap, and a new one has none. */
        public static final long SAME_GAP = -1;
        /** Keeps the request within the size of a record. Further topics get the larger gap, which is the safe side. */
        public static final int MOST_SMALLER_GAPS = 2_000;

        public ScopedFailover(
                List<String> topics, List<String> excludes, long confirmedOffsets, boolean preview, long expiresMs) {
            this(topics, excludes, confirmedOffsets, preview, expiresMs, SAME_GAP, Map.of(), Sets.ALL_OR_NONE);
        }

        public ScopedFailover {
            topics = List.copyOf(topics);
            excludes = List.copyOf(excludes);
            smallerGaps = Map.copyOf(smallerGaps);
        }

        /** Returns the offset gap of a topic, or {@link #SAME_GAP}. */
        public long gapOf(String topic) {
            return smallerGaps.getOrDefault(topic, offsetGap);
        }
    }

    /**
     * Test, from a node's host, each request that a mirror will send to its source, and change nothing; also for a mirror that does not
     * exist yet. The outcome is done if all of them succeed. Its details are a {@link CheckOutcome}.
     *
     * @param config settings of the mirror
     * @param includes topic names and RE2 patterns to try; empty: none
     * @param excludes in the same form; they take precedence
     * @param start whether the daemon then previews a start
     */
    record CheckRequest(
            int nodeId,
            Map<String, String> config,
            List<String> includes,
            List<String> excludes,
            long expiresMs,
            boolean start)
            implements NodeRequest {

        public CheckRequest {
            config = Map.copyOf(config);
            includes = List.copyOf(includes);
            excludes = List.copyOf(excludes);
        }
    }

    /**
     * Compare the replicas of partitions with the source, batch by batch; done by every daemon for the partitions that its broker leads. It
     * has no outcome: each partition has a {@link Verification}. It ends when it is removed, or expires.
     *
     * @param bytesPerSecond the maximum rate at which a daemon reads from the source for it, above 0
     * @param atMs wall clock; identifies the passes of this request
     */
    record VerifyRequest(List<String> topics, long bytesPerSecond, long atMs, long expiresMs) implements DaemonRequest {
        public VerifyRequest {
            topics = List.copyOf(topics);
        }
    }

    /**
     * Delete salvage files on a node's host, also for a mirror that was deleted. The outcome is done if none of them is left; its details
     * are a {@link PruneOutcome}.
     */
    record SalvagePruneRequest(int nodeId, List<String> salvageIds, long expiresMs) implements NodeRequest {
        public SalvagePruneRequest {
            salvageIds = List.copyOf(salvageIds);
        }
    }
}
