// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.apache.kafka.common.TopicPartition;

/**
 * Everything that a seed with a cluster operator chooses. Immutable.
 *
 * @param diverging the topics that receive the test records of a drill, and the records that a failover loses
 */
record OutageScenario(long seed, List<Move> moves, Outage west, Outage east, Set<Topic> diverging, Set<Twist> twists) {
    /** Lower seeds have no cluster operator. */
    static final long FIRST_SEED = 2_000_000_000;

    enum Move {
        DRILL,
        END_DRILL,
        FAILOVER,
        FAILBACK,
        SWITCHOVER
    }

    enum Trouble {
        /** On the active cluster, it dies with records that its followers lack. */
        BROKER_KILLED,
        BROKER_STOPPED,
        DAEMON_KILLED,
        /** The broker's replicas are removed and added again, with a throttle that keeps them out of sync. */
        REASSIGNMENT,
        FULL_DISK,
        FAILED_LOG_DIR
    }

    enum Topic {
        /** Its last partition stays empty. */
        EVENTS(3),
        TABLE(2),
        /** Compacted with one partition, so that it stops without the mark. */
        STATE(1);

        final int partitions;

        Topic(int partitions) {
            this.partitions = partitions;
        }
    }

    enum Twist {
        /** A transaction is open at each failover and drill. */
        OPEN_TRANSACTION,
        /** The log cleaner passes the records that must be truncated, unless a drill suspends it. */
        COMPACTED_TAIL
    }

    /** The fate of a tombstone of {@link Topic#TABLE} that the active cluster receives while the standby does not replicate. */
    enum Expiry {
        NONE,
        EXPIRED,
        /** The operator raises {@code delete.retention.ms} when the tombstone is already gone. */
        RAISED_TOO_LATE
    }

    /**
     * The outage of one broker, which lasts until after the last move.
     *
     * @param onLeader whether the broker leads {@link Topic#STATE} when the outage starts
     * @param onset the index of the move before which it starts
     */
    record Outage(Trouble trouble, boolean onLeader, int onset) {}

    private static final List<List<Move>> RUNBOOKS = List.of(
            List.of(Move.FAILOVER, Move.FAILBACK),
            List.of(Move.FAILOVER, Move.FAILBACK),
            List.of(Move.DRILL, Move.END_DRILL),
            List.of(Move.DRILL, Move.END_DRILL),
            List.of(Move.DRILL, Move.FAILOVER, Move.FAILBACK),
            List.of(Move.SWITCHOVER),
            List.of(Move.SWITCHOVER));

    /** A pure function of the seed. */
    static OutageScenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Move> moves = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            moves.addAll(Scenario.any(random, RUNBOOKS));
        }
        Set<Topic> diverging = EnumSet.allOf(Topic.class);
        diverging.removeIf(topic -> random.nextInt(3) == 0);
        Set<Twist> twists = EnumSet.allOf(Twist.class);
        twists.removeIf(twist -> random.nextInt(3) > 0);
        return new OutageScenario(
                seed,
                List.copyOf(moves),
                outage(random, moves),
                outage(random, moves),
                Collections.unmodifiableSet(diverging),
                Collections.unmodifiableSet(twists));
    }

    private static Outage outage(SplittableRandom random, List<Move> moves) {
        return new Outage(
                Scenario.any(random, List.of(Trouble.values())),
                random.nextBoolean(),
                random.nextBoolean() ? 0 : random.nextInt(moves.size()));
    }

    /** A quarter of the seeds that start with a stop have one. A full disk would keep the replication from scratch from finishing. */
    Expiry expiry() {
        if (has(Trouble.FULL_DISK) || moves.get(0) == Move.SWITCHOVER) {
            return Expiry.NONE;
        }
        return switch ((int) (seed % 8)) {
            case 2 -> Expiry.EXPIRED;
            case 3 -> Expiry.RAISED_TOO_LATE;
            default -> Expiry.NONE;
        };
    }

    boolean has(Trouble trouble) {
        return west.trouble() == trouble || east.trouble() == trouble;
    }

    /** Returns the name of the mirror on east, with which the names of all topics start. */
    String mirror() {
        return "seed" + seed;
    }

    String name(Topic topic) {
        return mirror() + "-" + topic;
    }

    TopicPartition first(Topic topic) {
        return new TopicPartition(name(topic), 0);
    }

    boolean isCompacted(String topic) {
        return topic.equals(name(Topic.TABLE)) || topic.equals(name(Topic.STATE));
    }

    @Override
    public String toString() {
        return "seed %d: %s; west %s; east %s; diverging %s; %s; expiry %s"
                .formatted(seed, moves, west, east, diverging, twists, expiry());
    }
}
