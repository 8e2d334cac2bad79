// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.stage;

import io.kmirrord.model.stage.MirroredTopic.Ending;
import org.jspecify.annotations.Nullable;

/**
 * The stage of a topic, from the point of view of one mirror. Immutable.
 *
 * @param active null if that is unknown
 * @param sinceMs wall clock of the move that made it active, or of a plain stop; without either, since when it is known to be active
 * @param confirmed false if the source may have done something since that this cluster does not know
 * @param latest the direction that was started last, on whose mirror the next step acts
 * @param reversed whether that is the source's mirror of this cluster
 */
public record TopicStage(
        Stage stage,
        @Nullable Cluster active,
        long sinceMs,
        Standby standby,
        boolean confirmed,
        Step next,
        MirroredTopic latest,
        boolean reversed) {

    /** A cluster of the mirror. The names are in JSON output. */
    public enum Cluster {
        SOURCE,
        DESTINATION
    }

    /** The state of the active cluster's standby. The names are in JSON output. */
    public enum Standby {
        PRESENT,
        ABSENT,
        UNKNOWN
    }

    /** This cluster's contact with the mirror's source. */
    public enum Contact {
        /** Its state topic was read, or it has none. */
        READ,
        /** Only the daemons reach it. */
        REPLICATING,
        /** The daemons report that it does not respond. */
        LOST,
        NONE
    }

    /** The operator's next step, the most urgent first. */
    public enum Step {
        END_DRILL,
        FAIL_OVER,
        /** The partitions have not done what the last command requested. */
        FINISH,
        FAIL_BACK,
        SWITCH_BACK,
        /** A planned move or a stop left no standby, which can be intended. */
        CONSIDER_FAILBACK,
        /** The reverse mirror of a switchover is on the source, which was not read. */
        READ_SOURCE,
        CHECK;

        /** Returns whether the topic can stay at its stage permanently. */
        public boolean isOptional() {
            return compareTo(CONSIDER_FAILBACK) >= 0;
        }
    }

    /**
     * Derives the stage. Pure.
     *
     * @param opposite the same topic in the source's mirror of this cluster; null if there is none, or the source was not read
     */
    public static TopicStage of(MirroredTopic own, @Nullable MirroredTopic opposite, Contact contact) {
        boolean reversed = opposite != null && own.isSucceededBy(opposite);
        MirroredTopic latest = opposite != null && reversed ? opposite : own;
        MirroredTopic earlier = reversed ? own : opposite;
        boolean moved = earlier != null && !earlier.isFollowing() && earlier.ending() != Ending.DRILL;
        MirroredTopic move = moved ? earlier : null;
        boolean finished = isFinished(latest, move);
        Stage stage = finished ? stage(latest, move) : unfinished(latest, move);
        Standby standby = finished ? standby(latest, contact) : Standby.ABSENT;

        boolean atHome = earlier == null || latest.isOlderThan(earlier);
        Step next = finished || stage == Stage.MIRRORING ? next(stage, standby, atHome) : Step.FINISH;

        boolean tookOver = !latest.isFollowing() && stage != Stage.DRILL;
        long sinceMs = move != null ? move.sinceMs() : latest.desired().generation();
        return new TopicStage(
                stage,
                stage == Stage.STOPPED || stage == Stage.STOPPING
                        ? null
                        : tookOver == reversed ? Cluster.SOURCE : Cluster.DESTINATION,
                tookOver ? latest.sinceMs() : sinceMs,
                standby,
                contact == Contact.READ || (contact == Contact.REPLICATING && own.isFollowing()),
                own.isFollowing() && contact == Contact.LOST ? Step.FAIL_OVER : next,
                latest,
                reversed);
    }

    /** Returns whether the opposite direction has replicated this cluster since its stop, so that a failover needs no failback. */
    public boolean isFailedBack() {
        return reversed && next != Step.FINISH;
    }

    /** A desired state is not evidence (I12), so the partitions must have reached it. A drill leaves the source active either way. */
    private static boolean isFinished(MirroredTopic latest, @Nullable MirroredTopic move) {
        if (latest.isFollowing()) {
            return move == null ? latest.hasReplicated() : latest.replicatesAllOf(move);
        }
        return latest.ending() == Ending.DRILL || latest.isOpen();
    }

    /** A topic whose reverse mirror does not replicate yet stays at the stage of its move. */
    private static Stage unfinished(MirroredTopic latest, @Nullable MirroredTopic move) {
        if (!latest.isFollowing()) {
            return Stage.STOPPING;
        }
        if (move == null) {
            return Stage.MIRRORING;
        }
        return move.ending() == Ending.FAILOVER || move.ending() == Ending.STOP
                ? Stage.FAILED_OVER
                : planned(move, latest);
    }

    /** @param move the opposite direction, if its end made the source of {@code latest} active */
    private static Stage stage(MirroredTopic latest, @Nullable MirroredTopic move) {
        return switch (latest.ending()) {
            case DRILL -> Stage.DRILL;
            case FAILOVER -> Stage.FAILED_OVER;
            case STOP -> Stage.STOPPED;
            case PROMOTION, SWITCHOVER -> planned(latest, move);
            case NONE -> {
                if (move == null) {
                    yield Stage.MIRRORING;
                }
                yield move.ending() == Ending.FAILOVER || move.ending() == Ending.STOP
                        ? Stage.FAILED_BACK
                        : planned(move, latest);
            }
        };
    }

    private static Stage planned(MirroredTopic stopped, @Nullable MirroredTopic opposite) {
        return opposite != null && opposite.isOlderThan(stopped) ? Stage.SWITCHED_BACK : Stage.MIGRATED;
    }

    private static Standby standby(MirroredTopic latest, Contact contact) {
        if (latest.isFollowing()) {
            return Standby.PRESENT;
        }
        // A switchover starts the reverse mirror itself, and records that only on the source.
        return latest.ending() == Ending.SWITCHOVER && contact != Contact.READ ? Standby.UNKNOWN : Standby.ABSENT;
    }

    private static Step next(Stage stage, Standby standby, boolean atHome) {
        return switch (stage) {
            case DRILL -> Step.END_DRILL;
            case STOPPING -> Step.FINISH;
            case MIRRORING -> Step.CHECK;
            case FAILED_OVER -> Step.FAIL_BACK;
            case FAILED_BACK -> atHome ? Step.CHECK : Step.SWITCH_BACK;
            case SWITCHED_BACK, MIGRATED, STOPPED ->
                switch (standby) {
                    case PRESENT -> Step.CHECK;
                    case ABSENT -> Step.CONSIDER_FAILBACK;
                    case UNKNOWN -> Step.READ_SOURCE;
                };
        };
    }
}
