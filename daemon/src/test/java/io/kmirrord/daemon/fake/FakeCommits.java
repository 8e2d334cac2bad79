// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.groups.CommitRefusal;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupCommits;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.threads.Calls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.ProducerFencedException;

/** Holds a transactional id in memory, one of several that share it, and commits into groups. Thread-safe. */
public final class FakeCommits implements GroupCommits {
    private final FakeGroups groups;
    private final AtomicReference<Object> holder;
    private final List<Map<String, Map<TopicPartition, OffsetAndMetadata>>> commits = new ArrayList<>();
    private boolean holds;
    private boolean expired;
    private int begun;
    private boolean closed;
    private Runnable beforeCommit = () -> {};
    private Set<String> denied = Set.of();

    /** @param holder the current owner of the id, shared by all competing instances */
    public FakeCommits(FakeGroups groups, AtomicReference<Object> holder) {
        this.groups = groups;
        this.holder = holder;
    }

    /** Runs between the decision and the next commit. */
    public synchronized void beforeCommit(Runnable event) {
        beforeCommit = event;
    }

    /** Expires the id on the coordinator until it is acquired again. */
    public synchronized void expire() {
        expired = true;
    }

    /** Rejects further commits of these groups, as if the permission were missing. */
    public synchronized void deny(Set<String> groups) {
        denied = Set.copyOf(groups);
    }

    public synchronized List<Map<String, Map<TopicPartition, OffsetAndMetadata>>> commits() {
        return List.copyOf(commits);
    }

    public synchronized int begun() {
        return begun;
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void begin() {
        begun++;
        expired = false;
        holder.set(this);
        holds = true;
    }

    @Override
    public synchronized boolean holds() {
        return holds;
    }

    @Override
    public synchronized Map<String, CommitRefusal> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> asked) {
        if (expired) {
            holds = false;
            throw Calls.failure("a request", new InvalidPidMappingException("expired"));
        }
        beforeCommit.run();
        beforeCommit = () -> {};
        if (holder.get() != this) {
            holds = false;
            throw Calls.failure("a request", new ProducerFencedException("fenced"));
        }
        Map<String, CommitRefusal> refused = new HashMap<>();
        asked.forEach((group, offsets) -> {
            if (groups.kind(group) == GroupList.Kind.ACTIVE) {
                refused.put(group, CommitRefusal.MEMBERS);
            } else if (denied.contains(group)) {
                refused.put(group, CommitRefusal.because("not authorized"));
            } else {
                offsets.forEach((partition, offset) -> groups.commit(
                        group,
                        partition,
                        new CommittedOffset(
                                offset.offset(), offset.leaderEpoch().orElse(-1), offset.metadata())));
            }
        });
        commits.add(asked);
        return refused;
    }

    @Override
    public synchronized Map<String, CommitRefusal> remove(Map<String, Set<TopicPartition>> asked) {
        if (holder.get() != this) {
            holds = false;
            throw Calls.failure("a request", new ProducerFencedException("fenced"));
        }
        Map<String, CommitRefusal> refused = new HashMap<>();
        asked.forEach((group, partitions) -> {
            if (groups.kind(group) == GroupList.Kind.ACTIVE) {
                refused.put(group, CommitRefusal.MEMBERS);
            } else if (denied.contains(group)) {
                refused.put(group, CommitRefusal.because("not authorized"));
            } else {
                groups.delete(group, partitions);
            }
        });
        return refused;
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
