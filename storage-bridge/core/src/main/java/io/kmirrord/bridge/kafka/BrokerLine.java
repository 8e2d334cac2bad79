// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Optional;
import java.util.Set;
import kafka.server.BlockingSend;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.server.common.NodeToControllerChannelManager;

/**
 * The adapter for one Kafka minor version. It covers everything whose name, package or signature differs between the supported versions.
 * Each version has one implementation, compiled against that version, with a public no-argument constructor. Stateless, thread-safe.
 */
public interface BrokerLine {

    /** Returns the adapter for the hooks. */
    LogLine log();

    /** Returns the adapter for the requests of clients. */
    ClientLine clients();

    /** Returns the adapter for the partition operations. */
    PartitionLine partition();

    /**
     * Returns the metadata versions whose records this adapter was tested with, such as {@code 4.1-IV1}; on a cluster with any other
     * version, the bridge writes nothing (hazards.md#unsupported-metadata-version).
     */
    Set<String> metadataVersions();

    /**
     * Returns a new channel to the active controller, not started, with its own connection and thread.
     *
     * @param shared of a node that has started
     * @param retryMs the time after which a request without a response is abandoned
     */
    NodeToControllerChannelManager controllerChannel(SharedServer shared, long retryMs);

    /** Returns a new selector with the credentials of that channel. It follows dynamic changes of the keystore, and is never released. */
    Selector controllerSelector(SharedServer shared, int maxResponseBytes);

    /** Returns the address of a voter on the listener of that channel; empty if this node does not know the voter. */
    Optional<Node> voter(SharedServer shared, int voter);

    /**
     * Returns a new connection to another broker, with the credentials of a replica fetcher. It connects with its first request.
     *
     * @param number distinguishes the connections to one broker, from 0
     */
    BlockingSend brokerChannel(KafkaConfig config, SharedServer shared, Node broker, int number);
}
