// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.threads.Calls;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits group offsets under the transactional id of a mirror, which has one holder at a time: a new holder fences the previous one, whose
 * in-flight commit is rejected (hazards.md#stale-group-offsets). Thread-safe; blocks.
 */
public interface GroupCommits extends AutoCloseable {

    /** Takes over the transactional id. Later decisions must be based only on data read after this call. */
    void begin();

    /** Returns whether this instance has taken the id, and has not been found to be fenced since. */
    boolean holds();

    /**
     * Commits offsets. Offsets that the destination rejects do not affect other groups, or the group's other topics.
     *
     * @return the rejected groups, such as one that now has members, or one that our principal may not write; fails if this holder must
     *     commit nothing more, because it is fenced or its state is unknown
     */
    Map<String, CommitRefusal> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits);

    /**
     * As {@link #commit}, but fails unless a condition holds for the groups. Where commits are transactional, it is tested while they are
     * pending. It then sees every earlier commit of a consumer, and Kafka lets every later one win, so none is overwritten.
     *
     * @param condition may block, and may run on the caller's thread
     */
    default Map<String, CommitRefusal> commitIf(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Predicate<Set<String>> condition) {
        if (!condition.test(commits.keySet())) {
            throw Calls.failure(
                    "committing offsets",
                    new IllegalStateException("the group offsets changed before they were committed"));
        }
        return commit(commits);
    }

    /** Removes offsets, under the same conditions and with the same result as {@link #commit}. */
    Map<String, CommitRefusal> remove(Map<String, Set<TopicPartition>> removals);

    /** Releases the transactional id; does not block. */
    @Override
    void close();
}
