// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.lineNN;

import io.kmirrord.bridge.kafka.BrokerLine;
import io.kmirrord.bridge.kafka.ClientLine;
import io.kmirrord.bridge.kafka.LogLine;
import io.kmirrord.bridge.kafka.PartitionLine;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kafka.server.BlockingSend;
import kafka.server.BrokerBlockingSender;
import kafka.server.KafkaConfig;
import kafka.server.SharedServer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Reconfigurable;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.server.ControllerInformation;
import org.apache.kafka.server.NodeToControllerChannelManagerImpl;
import org.apache.kafka.server.RaftControllerNodeProvider;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.network.BrokerEndPoint;

/** Adapter for one Kafka minor version. */
public final class LineNN implements BrokerLine {
    private static final Set<String> METADATA_VERSIONS = Set.of("@metadata.versions@".split(" ", -1));

    private final LogLine log = new LogNN();
    private final ClientLine clients = new ClientNN();
    private final PartitionLine partition = new PartitionLineNN();

    @Override
    public LogLine log() {
        return log;
    }

    @Override
    public ClientLine clients() {
        return clients;
    }

    @Override
    public PartitionLine partition() {
        return partition;
    }

    @Override
    public Set<String> metadataVersions() {
        return METADATA_VERSIONS;
    }

    @Override
    public NodeToControllerChannelManager controllerChannel(SharedServer shared, long retryMs) {
        KafkaConfig config = shared.brokerConfig();
        Supplier<ControllerInformation> active = RaftControllerNodeProvider.create(shared.raftManager(), config);
        return new NodeToControllerChannelManagerImpl(
                active, shared.time(), shared.metrics(), config, "kmirrord", "node-" + config.nodeId() + "-", retryMs);
    }

    private static ControllerInformation activeController(SharedServer shared) {
        Supplier<ControllerInformation> active =
                RaftControllerNodeProvider.create(shared.raftManager(), shared.brokerConfig());
        return active.get();
    }

    @Override
    public Selector controllerSelector(SharedServer shared, int maxResponseBytes) {
        ControllerInformation active = activeController(shared);
        LogContext log = new LogContext("[kmirrord-bridge to a controller] ");
        ChannelBuilder channels = ChannelBuilders.clientChannelBuilder(
                active.securityProtocol(),
                JaasContext.Type.SERVER,
                shared.brokerConfig(),
                active.listenerName(),
                active.saslMechanism(),
                shared.time(),
                log);
        if (channels instanceof Reconfigurable reconfigurable) {
            shared.brokerConfig().addReconfigurable(reconfigurable);
        }
        return new Selector(
                maxResponseBytes,
                Selector.NO_IDLE_TIMEOUT_MS,
                new Metrics(),
                shared.time(),
                "kmirrord",
                Map.of(),
                false,
                channels,
                log);
    }

    @Override
    public Optional<Node> voter(SharedServer shared, int voter) {
        ControllerInformation active = activeController(shared);
        return shared.raftManager().client().voterNode(voter, active.listenerName());
    }

    @Override
    public BlockingSend brokerChannel(KafkaConfig config, SharedServer shared, Node broker, int number) {
        // The fetcher id only names the connection's metrics, and must differ from those of the replica fetchers.
        return new BrokerBlockingSender(
                new BrokerEndPoint(broker.id(), broker.host(), broker.port()),
                config,
                shared.metrics(),
                shared.time(),
                Integer.MAX_VALUE - number,
                "kmirrord-bridge-" + config.nodeId(),
                new LogContext("[kmirrord-bridge to broker " + broker.id() + "] "));
    }
}
