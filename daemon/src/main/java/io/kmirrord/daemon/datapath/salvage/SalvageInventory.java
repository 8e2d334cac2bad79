// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.daemon.datapath.salvage.InventoryPlan.Seen;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the inventory of this node's salvages in the state topic, and deletes those whose deletion an operator requests. Works in rounds,
 * one at a time: read the topic, carry out requested deletions, list the files, write the differences. A round for new salvages lists only
 * their partitions' folders, so that its cost does not grow with all earlier salvages. A round that fails is retried, and never blocks a
 * truncation. Confined to its queue, except for {@link #start} and {@link #saved}; ends with the queue.
 */
public final class SalvageInventory {
    private static final Logger LOG = LoggerFactory.getLogger(SalvageInventory.class);
    /** Salvages that follow each other within this time are announced together. */
    private static final Duration GATHER = Duration.ofMillis(200);

    private static final Duration LONGEST_GATHER = Duration.ofSeconds(3);

    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int RECORDS_PER_WRITE = 500;

    private final EventQueue queue;
    private final StateTopic topic;
    private final StateWriter writer;
    private final SalvageStore store;
    private final Executor io;
    /** Folders with new salvages since the last round started. */
    private final Set<Path> changed = new HashSet<>();
    /** Whether the next round lists all folders: the first, and one that follows a failure. */
    private boolean listAll = true;

    /** The mirrors and generations of those salvages, and whether one is of a rewind. */
    private final Set<String> starts = new HashSet<>();

    private boolean rewinds;
    private boolean due;
    private boolean running;
    private boolean again;

    /** @param io for blocking work on files */
    public SalvageInventory(EventQueue queue, StateTopic topic, StateWriter writer, SalvageStore store, Executor io) {
        this.queue = queue;
        this.topic = topic;
        this.writer = writer;
        this.store = store;
        this.io = io;
    }

    /**
     * Announces the salvages that the state topic lacks. To be called once. The rounds serve prune requests, because the inventory must be
     * written before an outcome.
     */
    public void start(NodeRequests requests) {
        requests.signal(DaemonRequest.SalvagePruneRequest.class, () -> queue.post(() -> within(GATHER)));
        queue.post(() -> within(Duration.ZERO));
    }

    /** Reports that a salvage was created. */
    public void saved(SalvageManifest salvage) {
        queue.post(() -> {
            changed.add(SalvageStore.folderOf(salvage.value()));
            starts.add(salvage.key().mirror() + " " + salvage.value().generation());
            rewinds |= salvage.value().reason() == SalvageReason.REWIND;
            within(GATHER);
        });
    }

    private void within(Duration delay) {
        if (running) {
            again = true;
        } else if (!due) {
            due = true;
            long deadlineNanos = System.nanoTime() + LONGEST_GATHER.toNanos();
            int known = changed.size();
            queue.schedule(() -> gather(known, deadlineNanos), delay);
        }
    }

    /**
     * The sync of group offsets learns of a truncation from the inventory. So only the salvages of one start, whose partitions wait for
     * each other anyway, keep each other waiting.
     */
    private void gather(int known, long deadlineNanos) {
        int now = changed.size();
        if (now > known && starts.size() == 1 && !rewinds && System.nanoTime() - deadlineNanos < 0) {
            queue.schedule(() -> gather(now, deadlineNanos), GATHER);
        } else {
            round();
        }
    }

    private void round() {
        due = false;
        if (topic.health().state() == Health.State.LOST || writer.isFenced()) {
            // This daemon may no longer write; the next daemon to start announces the salvages.
            return;
        }
        running = true;
        int nodeId = store.owner().nodeId();
        boolean all = listAll;
        Set<Path> folders = Set.copyOf(changed);
        changed.clear();
        starts.clear();
        rewinds = false;
        CompletableFuture<Void> round = topic.readToEnd(view -> Seen.of(view, nodeId, store.nowMs()))
                .thenApplyAsync(seen -> work(seen, all, folders), io)
                .thenCompose(this::write);
        queue.then(round, this::ended);
    }

    private void ended(@Nullable Void nothing, @Nullable Throwable problem) {
        running = false;
        listAll = problem != null;
        if (problem != null) {
            LOG.warn("failed to update the salvage inventory in the state topic; retrying: {}", problem.toString());
            within(RETRY);
        } else if (again) {
            again = false;
            within(GATHER);
        }
    }

    /** The disk is checked after the topic was read, so every announced salvage was on the disk before the check. */
    private List<StateRecord> work(Seen seen, boolean all, Set<Path> folders) {
        try {
            if (!all && seen.prunes().isEmpty()) {
                return announcements(seen, folders);
            }
            List<StateRecord> writes = new ArrayList<>();
            if (!seen.prunes().isEmpty()) {
                Prune prune = new Prune(store, store.list());
                seen.prunes().forEach((key, request) -> writes.add(prune.serve(key, request)));
                store.removeLeftovers();
            }
            // Written before the outcomes, so that a reader of an outcome finds the inventory without the deleted
            // salvages.
            writes.addAll(
                    0,
                    InventoryPlan.announcements(
                            seen.salvages(), store.list(), store.owner().nodeId()));
            return writes;
        } catch (IOException e) {
            throw new UncheckedIOException("salvages in " + store.dir() + " cannot be listed: " + e, e);
        }
    }

    private List<StateRecord> announcements(Seen seen, Set<Path> folders) throws IOException {
        List<SalvageManifest> present = new ArrayList<>();
        for (Path folder : folders) {
            present.addAll(store.list(folder));
        }
        // As text, because a path in the state topic may be invalid on this host.
        Set<String> prefixes = folders.stream().map(folder -> folder + "/").collect(Collectors.toSet());
        Map<RecordKey.Salvage, RecordValue.Salvage> announced = new HashMap<>(seen.salvages());
        announced
                .values()
                .removeIf(salvage -> !prefixes.contains(
                        salvage.path().substring(0, salvage.path().lastIndexOf('/') + 1)));
        return InventoryPlan.announcements(announced, present, store.owner().nodeId());
    }

    private CompletableFuture<Void> write(List<StateRecord> records) {
        CompletableFuture<Void> written = CompletableFuture.completedFuture(null);
        for (int from = 0; from < records.size(); from += RECORDS_PER_WRITE) {
            List<StateRecord> part = records.subList(from, Math.min(records.size(), from + RECORDS_PER_WRITE));
            written = written.thenCompose(before -> writer.write(part));
        }
        return written;
    }
}
