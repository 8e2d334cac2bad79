// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.datapath.limits.Rate;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the replicas of one partition, compares them, and records the progress. For one thread. */
final class PartitionCheck implements PartitionRun.Host {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionCheck.class);
    /** The interval between two progress records of a long comparison. */
    private static final Duration NOTE = Duration.ofSeconds(15);

    private final Verifier.Parts parts;
    private final Connections connections;
    private final Results results;
    private final Rate rate;
    private final KeySpills spills;
    private final VerifyPlan.Due due;
    private final long endNanos;
    private final MirrorPartition partition;
    private final List<Integer> absent = new ArrayList<>();
    private VerifyPass newest;
    private long notedNanos = System.nanoTime();
    private @Nullable Boolean compacted;

    /** @param endNanos when it leaves the rest of a large partition to a later round */
    PartitionCheck(
            Verifier.Parts parts,
            Connections connections,
            Results results,
            Rate rate,
            KeySpills spills,
            VerifyPlan.Due due,
            long endNanos) {
        this.parts = parts;
        this.connections = connections;
        this.results = results;
        this.rate = rate;
        this.spills = spills;
        this.due = due;
        this.endNanos = endNanos;
        this.partition = due.partition();
        this.newest = due.pass();
    }

    /** Runs the comparison; returns false if a request got no response, which is recorded and retried later. */
    boolean run() throws InterruptedException {
        try {
            VerifyPass pass = compare();
            if (pass != null) {
                spills.discard(partition.id());
                results.put(due.record(due.ended(pass, absent, nowMs()), nowMs()));
                report(pass);
            }
            return true;
        } catch (WireException e) {
            if (e.category() == ErrorCategory.POSITION) {
                // Retention overtook the pass on the source or the destination, so it continues at the current log
                // start offsets.
                results.put(due.record(newest, nowMs()));
                return true;
            }
            boolean mayPass = e.category() != ErrorCategory.FATAL && e.category() != ErrorCategory.UNAUTHENTICATED;
            String why = Denials.named(String.valueOf(e.getMessage()), parts.writer());
            LOG.warn("{}: not compared with the source{}: {}", partition, mayPass ? " yet" : "", why);
            if (mayPass) {
                results.hindered(due, newest, why, nowMs());
            } else {
                spills.discard(partition.id());
                results.put(due.record(due.ended(newest.hindered(why), absent, nowMs()), nowMs()));
            }
            return false;
        } catch (RuntimeException e) {
            // The pass keeps what it has found, and the other partitions come first in the next round.
            LOG.warn("{}: not compared with the source yet", partition, e);
            results.hindered(due, newest, e.toString(), nowMs());
            return false;
        }
    }

    private @Nullable VerifyPass compare() throws InterruptedException {
        TopicPartition name =
                new TopicPartition(partition.topic(), partition.id().partition());
        String refusal = connections.refusal(partition.topic());
        if (refusal != null) {
            throw new WireException(ErrorCategory.FATAL, refusal, null);
        }
        Connections.Found there = connections.atSource(name);
        Connections.Found here = connections.here(name);
        List<Integer> lagging = outOfSync(here);
        absent.addAll(lagging);
        outOfSync(there).forEach(broker -> absent.add(CopyDifference.sourceNode(broker)));
        Map<Integer, ReplicaReader> replicas = sourceFollowers(there);
        for (int node : here.metadata().isr()) {
            replicas.put(node, connections.replica(node, here));
        }
        KeySpills.Subject subject = new KeySpills.Subject(
                newest.generation(),
                newest.sinceMs(),
                due.leaderEpoch(),
                there.metadata().leaderId(),
                replicas.keySet());
        VerifyPass pass = new PartitionRun(
                        connections.source(there.metadata().leaderId(), there),
                        replicas,
                        parts.connector().maxBytes(),
                        spills.of(partition.id(), subject),
                        this)
                .run(newest.hindered(""), Math.min(there.highWatermark(), here.highWatermark()));
        return pass == null || lagging.isEmpty() || !pass.problem().isEmpty()
                ? pass
                : pass.hindered("the replicas on nodes " + lagging + " are not in sync and were not compared");
    }

    private static List<Integer> outOfSync(Connections.Found found) {
        return found.metadata().replicas().stream()
                .filter(broker -> !found.metadata().isr().contains(broker))
                .toList();
    }

    /**
     * A former destination can have a follower that missed a truncation. Kafka's leader epochs repair it unless compaction has moved
     * their start offsets, so the followers of other topics are not worth the traffic.
     */
    private Map<Integer, ReplicaReader> sourceFollowers(Connections.Found source) throws InterruptedException {
        Map<Integer, ReplicaReader> followers = new HashMap<>();
        if (source.metadata().isr().size() > 1 && connections.mayCompactOnSource(partition.topic())) {
            List<Integer> brokers = source.metadata().isr().stream()
                    .filter(broker -> broker != source.metadata().leaderId())
                    .toList();
            for (int broker : brokers) {
                ReplicaReader reader = connections.source(broker, source);
                if (reader.servesConsumers(source.highWatermark())) {
                    followers.put(CopyDifference.sourceNode(broker), reader);
                } else {
                    absent.add(CopyDifference.sourceNode(broker));
                }
            }
        }
        return followers;
    }

    private void report(VerifyPass pass) {
        for (CopyDifference one : pass.differences()) {
            LOG.error(
                    "{}: {} differs from the source at offsets {} to {}: {}",
                    partition,
                    CopyDifference.replica(one.node()),
                    one.first(),
                    one.last(),
                    one.text());
        }
        LOG.debug("{}: compared with the source: {}", partition, pass);
    }

    private long nowMs() {
        return parts.nowMs().getAsLong();
    }

    @Override
    public void pause(long ms) throws InterruptedException {
        pauseNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Ends only when the time has elapsed, or by the interrupt that ends the thread. */
    private static void pauseNanos(long nanos) throws InterruptedException {
        var _ = new Semaphore(0).tryAcquire(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void readFromSource(long bytes) throws InterruptedException {
        parts.meter().accept(partition.id().mirror(), bytes);
        pauseNanos(rate.after(bytes, due.bytesPerSecond(), System.nanoTime()));
    }

    @Override
    public boolean isCompacted() throws InterruptedException {
        Boolean known = compacted;
        if (known == null) {
            String topic = partition.topic();
            Map<String, DeclaredConfigs> declared = Connections.await(parts.topic()
                    .read(view -> DeclaredConfigs.read(view, partition.id().mirror(), Set.of(topic))));
            known = connections.isCompacted(topic, declared.get(topic));
            compacted = known;
        }
        return known;
    }

    @Override
    public boolean expectsKeys() throws InterruptedException {
        return connections.compactsOnSource(partition.topic());
    }

    @Override
    public boolean isTiered() throws InterruptedException {
        return connections.isTiered(partition.topic());
    }

    @Override
    public boolean goesOn(VerifyPass pass, boolean certain) throws InterruptedException {
        newest = pass;
        if (!certain && System.nanoTime() - notedNanos < NOTE.toNanos()) {
            return true;
        }
        return isStillDue(pass) && (certain || !isTurnOver());
    }

    @Override
    public boolean isWanted(VerifyPass pass) throws InterruptedException {
        newest = pass;
        return System.nanoTime() - notedNanos < NOTE.toNanos() || isStillDue(pass);
    }

    @Override
    public boolean isTurnOver() {
        return System.nanoTime() - endNanos >= 0 && spills.hasRoom();
    }

    /** Records the progress, and reads whether this daemon is still to run the pass. */
    private boolean isStillDue(VerifyPass pass) throws InterruptedException {
        results.put(due.record(pass, nowMs()));
        results.write();
        notedNanos = System.nanoTime();
        long nowMs = nowMs();
        List<VerifyPlan.Due> still = Connections.await(parts.topic()
                .readToEnd(
                        StatePartitions.withMirror(partition.id()),
                        view -> VerifyPlan.due(view, List.of(partition), nowMs)));
        return still.stream()
                .anyMatch(one ->
                        one.leaderEpoch() == due.leaderEpoch() && one.pass().sinceMs() == pass.sinceMs());
    }
}
