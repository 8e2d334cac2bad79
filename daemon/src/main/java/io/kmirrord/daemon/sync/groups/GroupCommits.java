// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits group offsets under the transactional id of a mirror, which has one holder at a time: who begins fences
 * whoever began before, and a commit of that one that is still under way is refused (hazards.md#stale-group-offsets).
 * Thread-safe; does not block.
 */
public interface GroupCommits extends AutoCloseable {

    /** Takes the id over. Whatever is decided from now on must be of what is read from now on. */
    CompletableFuture<Void> begin();

    /** Returns whether this one began, and was not found to be fenced since. */
    boolean holds();

    /**
     * Commits. Offsets that the destination rejects do not affect other groups, or the group's other topics.
     *
     * @return the groups that were refused: one that has members by now, one that our principal may not write; fails when
     *     nothing more is to be committed under this hold: fenced, or not known
     */
    CompletableFuture<Map<String, CommitRefusal>> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits);

    /**
     * As {@link #commit}, but fails unless a condition holds for the groups. Where commits are transactional, it is tested while they are
     * pending. It then sees every earlier commit of a consumer, and Kafka lets every later one win, so none is overwritten.
     *
     * @param condition may block, and may run on the caller's thread
     */
    default CompletableFuture<Map<String, CommitRefusal>> commitIf(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Predicate<Set<String>> condition) {
        return condition.test(commits.keySet())
                ? commit(commits)
                : CompletableFuture.failedFuture(
                        new IllegalStateException("the group offsets changed before they were committed"));
    }

    /** Removes offsets, under the same conditions and with the same result as {@link #commit}. */
    CompletableFuture<Map<String, CommitRefusal>> remove(Map<String, Set<TopicPartition>> removals);

    /** Gives the id up; does not block. */
    @Override
    void close();
}
