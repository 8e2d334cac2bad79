// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.FencePhase;
import io.kmirrord.statemachine.FenceSeen;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.decision.EpochStart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A cluster with one partition: its brokers, its metadata, its state topic. The bridge is {@link SimBridge}. */
final class SimCluster {
    static final int BROKERS = 3;

    /** replica.lag.time.max.ms */
    private static final long REPLICA_LAG_MS = 30_000;

    static final UUID TOPIC = new UUID(1, 1);

    final String name;
    final PartitionId partition;
    final SimLog[] logs = new SimLog[BROKERS];
    final boolean[] alive = {true, true, true};
    /** LEO of each replica as the leader saw it last. */
    final long[] fetched = new long[BROKERS];
    /** Until when the high watermark waits for a replica that left the ISR while its broker keeps running (KIP-966). */
    private final long[] awaitedUntilMs = new long[BROKERS];

    private final boolean[] logDirLost = new boolean[BROKERS];
    private final LongSupplier clock;

    final TreeSet<Integer> isr = new TreeSet<>(List.of(0, 1, 2));
    final SimPower power = new SimPower(this);
    int minIsr = 2;
    int leader;
    int leaderEpoch;
    long highWatermark;
    boolean hadUncleanElection;
    int restores;

    /** Null if the partition was never mirrored on this cluster, and is open. */
    @Nullable
    FenceSeen fence;

    /** The only token that permits appends; 0 if there is none. */
    long token;

    long tokens;
    /** Followers that must fetch before appends continue; empty if no truncation is pending. */
    final Set<Integer> barrier = new TreeSet<>();

    /** Number of restarts of the log, and how many of them each replica has followed (hazards.md#returning-replica). */
    int restarts;

    final int[] followed = new int[BROKERS];

    final Set<Batch> salvaged = new HashSet<>();
    final List<StateRecord> stateLog = new ArrayList<>();
    final StateView view = new StateView();
    /** Local transactions whose coordinator has not ended them. */
    final Set<Integer> clientTransactions = new TreeSet<>();
    /** Local transactions whose commit marker was swallowed by the fence. */
    final Set<Integer> swallowedCommits = new TreeSet<>();

    final SimGroup group = new SimGroup();

    /**
     * Creates a cluster with an empty partition that broker 0 leads.
     *
     * @param clock of its brokers, in milliseconds
     */
    SimCluster(String name, LongSupplier clock) {
        this.name = name;
        this.clock = clock;
        partition = new PartitionId("to-" + name, TOPIC, 0);
        for (int broker = 0; broker < BROKERS; broker++) {
            logs[broker] = new SimLog();
        }
        logs[0].lead(0);
        write(
                new RecordKey.Mirror(partition.mirror(), 0, "create"),
                new RecordValue.Mirror(Map.of(), List.of("t"), List.of(), null, 0, false, 0));
    }

    void write(RecordKey key, @Nullable RecordValue value) {
        StateRecord record = new StateRecord(key, value);
        stateLog.add(record);
        view.apply(record);
    }

    void desired(DesiredState desired, long offsetGap, String operation) {
        write(
                new RecordKey.MirrorTopic(partition.mirror(), "t", desired.generation(), desired.revision(), operation),
                new RecordValue.MirrorTopic(
                        TOPIC,
                        desired.state(),
                        desired.overwriteLocal(),
                        desired.confirmCut(),
                        Map.of(),
                        Map.of(),
                        0,
                        desired.rewind(),
                        offsetGap));
    }

    Optional<DesiredState> desired() {
        return view.desired(partition.mirror(), "t");
    }

    Optional<Recorded> recorded() {
        return view.partition(partition);
    }

    boolean isDesired(Desired state) {
        return desired().filter(desired -> desired.state() == state).isPresent();
    }

    boolean open() {
        return fence == null || fence.phase() == FencePhase.STOPPED;
    }

    @Nullable
    SimLog leaderLog() {
        return leader < 0 ? null : logs[leader];
    }

    boolean leads(int broker) {
        return leader == broker && alive[broker];
    }

    // ---- replication

    /**
     * Moves the high watermark up. A stock leader does it when something is appended, when a follower has fetched more,
     * and when the ISR changes, at no other time.
     */
    void advance() {
        SimLog log = leaderLog();
        if (log == null) {
            return;
        }
        long low = log.end();
        for (int broker = 0; broker < BROKERS; broker++) {
            boolean counts = isr.contains(broker) || awaitedUntilMs[broker] > clock.getAsLong();
            if (broker != leader && counts) {
                low = Math.min(low, fetched[broker]);
            }
        }
        highWatermark = Math.max(highWatermark, Math.min(low, log.end()));
    }

    /** One fetch of a follower, as Kafka's: divergence first, then data. */
    void replicate(int follower, int max) {
        SimLog from = leaderLog();
        if (from == null || follower == leader || !alive[follower]) {
            return;
        }
        SimLog to = logs[follower];
        if (followed[follower] == restarts && to.sameTail(from)) {
            reached(follower, to, from);
            return;
        }
        if (followed[follower] < restarts) {
            followed[follower] = restarts;
            to.restart(from.start());
        }
        if (to.end() < from.start() || (to.batches().isEmpty() && to.end() != from.start() && from.start() > 0)) {
            to.restart(from.start());
        } else if (to.lastEpoch() >= 0) {
            EpochStart end = from.endOffsetFor(to.lastEpoch());
            if (end.epoch() < 0) {
                if (from.end() < to.end()) {
                    to.truncateDurably(from.end());
                }
                return;
            }
            if (end.epoch() < to.lastEpoch() || end.startOffset() < to.end()) {
                long common = Math.min(end.startOffset(), endOfEpoch(to, end.epoch()));
                if (common < to.start()) {
                    to.restart(common);
                } else {
                    to.truncateDurably(common);
                }
                return;
            }
        } else if (to.end() > from.end()) {
            to.restart(from.start());
        }
        copy(from, to, max);
        reached(follower, to, from);
    }

    private void reached(int follower, SimLog to, SimLog from) {
        to.deleteBefore(from.start());
        boolean moved = fetched[follower] != to.end();
        fetched[follower] = to.end();
        if (to.end() <= from.end()) {
            barrier.remove(follower);
        }
        if (moved) {
            advance();
        }
        if (to.end() >= highWatermark && to.end() <= from.end() && isr.add(follower)) {
            advance();
        }
    }

    private static long endOfEpoch(SimLog log, int epoch) {
        long end = log.start();
        for (Batch batch : log.batches()) {
            end = batch.epoch <= epoch ? batch.offset + 1 : end;
        }
        return end;
    }

    private static void copy(SimLog from, SimLog to, int max) {
        int left = max;
        for (Batch batch : from.batches()) {
            if (batch.offset >= to.end() && left-- > 0) {
                to.append(batch);
            }
        }
    }

    /** The leader drops a follower that lags from the ISR. */
    void shrink(int follower) {
        SimLog log = leaderLog();
        if (follower != leader && log != null && fetched[follower] < log.end() && isr.remove(follower)) {
            advance();
        }
    }

    // ---- elections

    void kill(int broker) {
        if (!alive[broker]) {
            return;
        }
        alive[broker] = false;
        if (isr.size() > 1) {
            isr.remove(broker);
        }
        if (leader == broker) {
            elect();
        } else {
            advance();
        }
    }

    /** A broker's log directory fails and the broker keeps running: other replicas take over, and its own comes back empty. */
    void loseLogDir(int broker) {
        if (alive[broker] && isr.size() > 1) {
            awaitedUntilMs[broker] = isr.contains(broker) ? clock.getAsLong() + REPLICA_LAG_MS : 0;
            logDirLost[broker] = true;
            kill(broker);
        }
    }

    void restart(int broker) {
        if (logDirLost[broker]) {
            logDirLost[broker] = false;
            awaitedUntilMs[broker] = 0;
            logs[broker] = new SimLog();
        }
        alive[broker] = true;
        if (leader < 0) {
            elect();
        }
    }

    void elect() {
        int found = -1;
        for (int broker : isr) {
            found = alive[broker] ? broker : found;
        }
        lead(found);
    }

    /** Moves leadership to another replica in sync, as a preferred election does. */
    void move(int broker) {
        if (isr.contains(broker) && alive[broker] && leader != broker && leader >= 0) {
            lead(broker);
        }
    }

    void electUnclean(int broker) {
        if (leader >= 0 || !alive[broker]) {
            return;
        }
        hadUncleanElection = true;
        restarts = followed[broker];
        isr.clear();
        isr.add(broker);
        highWatermark = Math.min(highWatermark, logs[broker].end());
        lead(broker);
    }

    /** Restores all replicas to an earlier end of the clients' records. The leader epoch stays, so it is reused. */
    void restore(int records) {
        SimLog log = leaderLog();
        if (log == null || !open() || isr.size() < BROKERS || log.batches().size() < records) {
            return;
        }
        List<Batch> lost = log.batches()
                .subList(log.batches().size() - records, log.batches().size());
        if (lost.stream()
                .anyMatch(batch -> batch.kind != Batch.Kind.DATA
                        || !batch.cluster.equals(name)
                        || (fence != null && batch.epoch < fence.stopEpoch()))) {
            return;
        }
        long end = lost.get(0).offset;
        for (SimLog replica : logs) {
            replica.truncateDurably(end);
        }
        restores++;
        highWatermark = Math.min(highWatermark, end);
        becameLeader();
    }

    private void lead(int broker) {
        leader = broker;
        token = 0;
        barrier.clear();
        if (broker < 0) {
            return;
        }
        leaderEpoch++;
        becameLeader();
    }

    private void becameLeader() {
        for (int other = 0; other < BROKERS; other++) {
            logs[other].follow();
            if (!open()) {
                logs[other].dropEpochAtEnd();
            }
            fetched[other] = 0;
        }
        if (open()) {
            logs[leader].lead(leaderEpoch);
        }
        fetched[leader] = logs[leader].end();
        advance();
    }

    /** ENSURE_EPOCH. Returns whether anything changed. */
    boolean ensureEpoch(int epoch) {
        if (epoch <= leaderEpoch) {
            return false;
        }
        leaderEpoch = epoch;
        token = 0;
        barrier.clear();
        if (leader >= 0) {
            becameLeader();
        }
        return true;
    }

    // ---- clients

    void produce(Batch.Kind kind, int producer) {
        SimLog log = leaderLog();
        if (log != null && isr.size() >= minIsr) {
            log.append(new Batch(log.end(), leaderEpoch, kind, producer, name));
            advance();
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name)
                .append(": leader ")
                .append(leader)
                .append('@')
                .append(leaderEpoch)
                .append(" isr ")
                .append(isr)
                .append(" hw ")
                .append(highWatermark)
                .append(" fence ")
                .append(fence)
                .append(" token ")
                .append(token)
                .append("\n  desired ")
                .append(desired())
                .append("\n  state ")
                .append(recorded());
        for (int broker = 0; broker < BROKERS; broker++) {
            text.append("\n  ")
                    .append(broker)
                    .append(alive[broker] ? "  " : "† ")
                    .append(logs[broker]);
        }
        return text.toString();
    }
}
