// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** Connections to the destination's brokers, for requests that Kafka's public clients cannot pipeline. Confined to one thread. */
public interface Brokers extends AutoCloseable {
    /** A request and the broker that it is for. */
    record Call(Node broker, AbstractRequest.Builder<?> request) {}

    /** Returns a broker for requests that any can serve; successive calls return different ones. */
    Node any();

    /**
     * Sends requests concurrently and waits for all of them.
     *
     * @param connections the most to use for each broker; a broker serves the requests of one connection in order
     * @return responses under the keys of their calls; none where the connection failed or the request timed out
     * @throws org.apache.kafka.common.KafkaException if authentication fails or a broker does not support a request
     */
    Map<String, AbstractResponse> exchange(Map<String, Call> calls, int connections);

    /** Waits before a retry. */
    void backOff();

    /** Returns the time of a monotonic clock. */
    long nowMs();

    @Override
    void close();
}
