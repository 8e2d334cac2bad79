// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.client;

import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.ProgressWriter;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.progress.KafkaProgressReader;
import io.kmirrord.statetopic.progress.KafkaProgressWriter;
import io.kmirrord.statetopic.reader.Opening;
import io.kmirrord.statetopic.writer.QueuedWriter;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;

/** Opens readers and writers of the state topic and of the progress topic. Stateless. */
public final class StateClients {
    private StateClients() {}

    /**
     * Checks the topics, or creates them, and starts to read. Idempotent.
     *
     * @param create create missing topics; otherwise the future fails with NOT_FOUND or EMPTY
     * @return completes when the view was read to its end once; fails with {@link StateTopicException}
     */
    public static CompletableFuture<StateTopic> open(StateTopicConfig config, boolean create) {
        return Opening.start(config, create, Opening.Use.LASTING);
    }

    /** As {@link #open} of a topic that exists, but neither reports nor counts a heartbeat or partition state that is already replaced. */
    public static CompletableFuture<StateTopic> openCurrent(StateTopicConfig config) {
        return Opening.start(config, false, Opening.Use.CURRENT);
    }

    /** As {@link #openCurrent}, for a command: it opens and closes sooner, but fetches more often. */
    public static CompletableFuture<StateTopic> openBriefly(StateTopicConfig config, boolean create) {
        return Opening.start(config, create, Opening.Use.BRIEF);
    }

    /**
     * As {@link #openBriefly}, for the readable part of an existing topic: partitions without a leader are left out, see
     * {@link StateTopic#unreadable}.
     */
    public static CompletableFuture<StateTopic> openReadable(StateTopicConfig config) {
        return Opening.start(config, false, Opening.Use.READABLE);
    }

    /**
     * Returns the writer of a daemon: one transactional producer, named after the state topic and the node. It first fences its predecessor
     * and that predecessor's in-flight writes. Writes submitted together go into one transaction. Transient errors are retried until it is
     * closed. While no transaction can be committed, as in an outage of their coordinator, it writes without them.
     */
    public static StateWriter transactionalWriter(StateTopicConfig config, StateTopic topic, int nodeId) {
        return QueuedWriter.transactional(config, topic, nodeId);
    }

    /** Returns the writer of a tool: acknowledged by all in-sync replicas, idempotent, no transaction, retried for the timeout. */
    public static StateWriter plainWriter(StateTopicConfig config, StateTopic topic) {
        return QueuedWriter.plain(config, topic);
    }

    public static ProgressReader progressReader(StateTopicConfig config) {
        return new KafkaProgressReader(config, Clock.systemUTC());
    }

    /** Returns a writer to the progress topic, which must exist: {@link #open} creates it. */
    public static ProgressWriter progressWriter(StateTopicConfig config) {
        return new KafkaProgressWriter(config);
    }
}
