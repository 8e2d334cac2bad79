// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/**
 * Client of the state topic. Thread-safe; no method blocks, except {@link #close} for a second at most. Futures complete on the view's
 * thread or on one of Kafka's: do not block in dependent stages.
 */
public interface StateTopic extends AutoCloseable {

    /**
     * Returns the partitions that cannot be read: those that had no leader when last checked, and those without one when this was opened by
     * {@link io.kmirrord.statetopic.client.StateClients#openReadable}, whose records the view never contains.
     */
    Set<Integer> unreadable();

    /**
     * Queries the current view, on its thread. The function must neither keep nor change the view, nor block.
     *
     * @return fails with the function's exception, or with CLOSED
     */
    <T> CompletableFuture<T> read(Function<StateView, T> question);

    /**
     * As {@link #readToEnd(Set, Function)}, for all partitions that have a leader. For the others, which cannot be written to, the view
     * keeps the records that it read earlier.
     */
    <T> CompletableFuture<T> readToEnd(Function<StateView, T> question);

    /**
     * As {@link #read}, once the view holds everything that was acknowledged to any writer before this call. That takes as long as the
     * transactions that are open in those partitions, which writers that died leave open for up to 25 s.
     *
     * @param statePartitions of the state topic
     * @return fails also with a TIMEOUT that names the missing data, UNREACHABLE, LOST
     */
    <T> CompletableFuture<T> readToEnd(Set<Integer> statePartitions, Function<StateView, T> question);

    /** Adds a listener, which is called immediately, on the view's thread, with the current view and its health. */
    void listen(Listener listener);

    /** Called on the view's thread; must not block, nor keep the view. Its exceptions are logged. */
    interface Listener {
        /**
         * The view changed.
         *
         * @param view contains the records already
         * @param records in the order in which they were read; empty at the first call
         */
        void changed(StateView view, List<StateRecord> records);

        /** The health changed. A component that acts on the view must stop while the view is not healthy. */
        void health(Health health);
    }

    /** Returns the newest health. */
    Health health();

    /** Returns the id of the topic that was opened. It never changes: another id is {@link Health.State#LOST}. */
    Uuid topicId();

    String clusterId();

    /**
     * Queries the leaders of the state topic.
     *
     * @return partition to node id; partitions without a leader are left out
     */
    CompletableFuture<Map<Integer, Integer>> leaders();

    /** Returns the counters of the records read so far. */
    StateStats stats();

    /** Stops reading; pending requests fail with CLOSED. Idempotent. */
    @Override
    void close();
}
