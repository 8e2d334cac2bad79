// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.datapath.limits.Rate;
import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.daemon.datapath.salvage.FreeSpace;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Threads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the partitions that the local broker leads with their source, one after the other, on a thread of its own: those of a request,
 * the unverified ones, and those whose last comparison is older than the mirror's settings allow. Its progress is stored in the state
 * topic, so that any daemon can continue. It reads, and never changes a partition.
 */
public final class Verifier implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Verifier.class);
    /** Time between two checks for work, unless a change of the state topic triggers one. */
    private static final Duration IDLE = Duration.ofSeconds(30);
    /** The same while a verification is pending, since a partition may become ready for it. */
    private static final Duration SOON = Duration.ofSeconds(5);
    /** After this time other partitions get their turn, and the due work is determined again. */
    private static final Duration ROUND = Duration.ofMinutes(1);
    /** The number of consecutive partitions that may fail to be compared before the mirror must wait for the next round. */
    private static final int MOST_FAILURES = 2;

    private static final int LOOKED_UP_TOGETHER = 200;

    /** The replication lag up to which a suspect partition is verified automatically. */
    private static final Duration CAUGHT_UP = Duration.ofSeconds(10);

    /**
     * Collaborators; it closes none of them.
     *
     * @param copied returns the partitions that this daemon replicates
     * @param connector to the clusters
     * @param dataDir for temporary files
     * @param meter counts the bytes that were compared, by mirror
     * @param nowMs wall clock
     */
    public record Parts(
            StateTopic topic,
            StateWriter writer,
            Supplier<CompletableFuture<List<ActorStatus>>> copied,
            ClusterConnector connector,
            Path dataDir,
            ObjLongConsumer<String> meter,
            LongSupplier nowMs) {}

    private final Parts parts;
    private final Results results;
    private final KeySpills spills;
    private final Rate rate = new Rate(System.nanoTime());
    private final Semaphore changes = new Semaphore(0);
    private final Thread thread = Threads.daemon("kmirrord-verify", this::run);

    public Verifier(Parts parts) {
        this.parts = parts;
        this.results = new Results(parts.writer());
        this.spills =
                new KeySpills(new BucketFile.Disk(parts.dataDir(), FreeSpace.OF_FILE_STORE, BucketFile.BLOCK_BYTES));
    }

    /** Starts the verifier; to be called once. */
    public void start() {
        parts.topic().listen(this);
        thread.start();
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        if (records.stream()
                .anyMatch(record -> record.key() instanceof RecordKey.Mirror
                        || record.value() instanceof DaemonRequest.VerifyRequest
                        || (record.key() instanceof RecordKey.MirrorPartitionState key
                                && VerifyPlan.isSuspect(
                                        view, new PartitionId(key.mirror(), key.topicId(), key.partition()))))) {
            changes.release();
        }
    }

    @Override
    public void health(Health health) {
        if (health.state() == Health.State.LOST) {
            // The recorded state can no longer be trusted, and nothing more can be recorded.
            close();
        }
    }

    private void run() {
        try (spills) {
            while (true) {
                Duration pause = SOON;
                try {
                    pause = round();
                } catch (RuntimeException e) {
                    LOG.warn("verification was interrupted; retrying: {}", e.toString());
                }
                if (changes.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("ends", e);
        }
    }

    /** Compares due partitions for a limited time; returns the delay until the next round. */
    private Duration round() throws InterruptedException {
        long nowMs = parts.nowMs().getAsLong();
        if (!Connections.await(parts.topic().read(view -> VerifyPlan.isAnythingWanted(view, nowMs)))) {
            spills.retain(Set.of());
            return IDLE;
        }
        List<ActorStatus> copied = Connections.await(parts.copied().get());
        Set<MirrorPartition> lagging = copied.stream()
                .filter(one -> one.lagMs() < 0 || one.lagMs() > CAUGHT_UP.toMillis())
                .map(ActorStatus::partition)
                .collect(Collectors.toSet());
        Map<String, List<VerifyPlan.Due>> due = Connections.await(
                        parts.topic().readToEnd(view -> VerifyPlan.due(view, recorded(view, copied), lagging, nowMs)))
                .stream()
                .collect(
                        Collectors.groupingBy(one -> one.partition().id().mirror(), TreeMap::new, Collectors.toList()));
        spills.retain(due.values().stream()
                .flatMap(List::stream)
                .map(one -> one.partition().id())
                .collect(Collectors.toSet()));
        long end = System.nanoTime() + ROUND.toNanos();
        for (Map.Entry<String, List<VerifyPlan.Due>> mirror : due.entrySet()) {
            compare(mirror.getKey(), mirror.getValue(), end);
        }
        results.write();
        return System.nanoTime() - end > 0 ? Duration.ZERO : SOON;
    }

    private static List<MirrorPartition> recorded(StateView view, List<ActorStatus> copied) {
        return copied.stream()
                .filter(one -> one.state() instanceof PartitionState.Led led
                        && VerifyPlan.isRecorded(
                                view, led.partition(), led.core().leaderEpoch()))
                .map(ActorStatus::partition)
                .toList();
    }

    /** Compares partitions of one mirror, at least one of them. */
    private void compare(String mirror, List<VerifyPlan.Due> due, long endNanos) throws InterruptedException {
        int failures = 0;
        Optional<RecordValue.Mirror> definition =
                Connections.await(parts.topic().read(view -> view.mirror(mirror)));
        if (definition.isEmpty()) {
            return;
        }
        try (Connections connections = parts.connector().open(mirror, definition.get())) {
            List<TopicPartition> names = due.stream()
                    .map(one -> new TopicPartition(
                            one.partition().topic(), one.partition().id().partition()))
                    .toList();
            for (int next = 0; next < due.size(); next++) {
                VerifyPlan.Due one = due.get(next);
                connections.expect(names.subList(next, Math.min(names.size(), next + LOOKED_UP_TOGETHER)));
                boolean compared = new PartitionCheck(parts, connections, results, rate, spills, one, endNanos).run();
                failures = compared ? 0 : failures + 1;
                if (failures >= MOST_FAILURES || System.nanoTime() - endNanos > 0) {
                    return;
                }
            }
        } catch (ProfileException | IllegalArgumentException e) {
            LOG.warn("mirror {}: its partitions are not being verified against the source: {}", mirror, e.getMessage());
            for (VerifyPlan.Due one : due) {
                results.hindered(
                        one,
                        one.pass(),
                        String.valueOf(e.getMessage()),
                        parts.nowMs().getAsLong());
            }
        }
    }

    /** Stops the verifier at any point. Idempotent; does not block. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
