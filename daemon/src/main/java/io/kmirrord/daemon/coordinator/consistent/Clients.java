// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;

/**
 * The access to both clusters that only a consistent failover needs. Immutable.
 *
 * @param destination the settings of its clients
 * @param cluster of the destination; not closed by its users
 */
public record Clients(SourceClients sources, NettyResources network, StateTopicConfig destination, Cluster cluster) {}
