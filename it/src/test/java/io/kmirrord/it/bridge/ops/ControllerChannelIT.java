// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NodeOptions;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Operations of the active controller that are requested by other brokers, and by clients that are not brokers. */
@Tag("storage")
final class ControllerChannelIT {
    private static final int BLOCK = 1 << 20;
    private static final MirrorRef REF = new MirrorRef("dr", 1);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void betweenSecuredNodes() throws Exception {
        live(Versions.destinations().get(0), true, true);
    }

    /**
     * EveryKafkaVersionIT covers all Kafka versions with plaintext listeners and combined nodes, and ControllerIT covers plaintext listeners with
     * dedicated controllers.
     */
    @ParameterizedTest
    @MethodSource("otherLayouts")
    void onEveryKafkaVersion(String version, boolean dedicated, boolean secured) throws Exception {
        live(version, dedicated, secured);
    }

    static Stream<Arguments> otherLayouts() {
        List<String> versions = Versions.destinations();
        return Stream.of(
                        versions.stream().skip(1).map(version -> Arguments.of(version, true, true)),
                        versions.stream().map(version -> Arguments.of(version, false, true)),
                        Versions.olderDestinations().stream().map(version -> Arguments.of(version, true, false)),
                        Stream.of(Arguments.of(Versions.DEFAULT.toString(), false, false)))
                .flatMap(layouts -> layouts);
    }

    private static void live(String version, boolean dedicated, boolean secured) throws Exception {
        String name = "channel-" + version + "-" + dedicated + "-" + secured;
        KafkaClusterBuilder builder = KafkaCluster.builder().version(version);
        builder = dedicated ? builder.brokers(2).dedicatedControllers(3) : builder.brokers(3);
        NodeListeners listeners = new NodeListeners(CLUSTERS.dir().resolve(name + "-certificates"));
        try (BridgeCluster bridges =
                BridgeCluster.start(CLUSTERS, name, secured ? listeners.addTo(builder) : authorized(builder))) {
            int active = active(bridges);
            KafkaNode broker = bridges.kafka().brokers().stream()
                    .filter(node -> node.id() != active)
                    .findFirst()
                    .orElseThrow();
            UUID id = UUID.randomUUID();
            everyOperation(bridges, broker.id(), id);
            assertThat(bridges.call(
                                    broker.id(),
                                    new Request.CheckControllers(bridges.kafka().controllers().stream()
                                            .map(KafkaNode::id)
                                            .toList()),
                                    Response.ControllersChecked.class)
                            .problems())
                    .isEmpty();
            if (secured) {
                onlyBrokersAreServed(bridges, listeners, id);
            }
            bridges.kafka().close();
        }
    }

    /** All connections have the same principal, as in a cluster whose listeners do not authenticate. */
    private static KafkaClusterBuilder authorized(KafkaClusterBuilder builder) {
        return builder.property("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .property("super.users", "User:ANONYMOUS");
    }

    private static int active(BridgeCluster bridges) throws Exception {
        return bridges.admin()
                .describeMetadataQuorum()
                .quorumInfo()
                .get(30, TimeUnit.SECONDS)
                .leaderId();
    }

    private static void everyOperation(BridgeCluster bridges, int broker, UUID id) throws Exception {
        Fence begun = new Fence("dr", 1, Phase.PREPARING, -1, new TreeMap<>());
        Request create = new Request.CreateTopic(id, "orders", 2, (short) 2, 14, Map.of(), begun);
        long created = written(bridges, broker, create);
        assertThat(written(bridges, broker, create)).as("created again").isGreaterThanOrEqualTo(created);
        advance(bridges, broker, id, Phase.MIRRORING, false, 0, 1);
        written(bridges, broker, new Request.EnsureEpoch(REF, id, Map.of(1, 50)));
        written(bridges, broker, new Request.PutFence(id, new Fence("dr", 1, Phase.MIRRORING, -1, new TreeMap<>())));
        written(bridges, broker, new Request.ReserveProducerIds(7_000_000));
        assertThat(advance(bridges, broker, id, Phase.STOPPING, true, 0).stopEpoch())
                .isEqualTo(BLOCK);
        Response.FenceAdvanced again = advance(bridges, broker, id, Phase.STOPPING, true, 0);
        for (KafkaNode node : bridges.kafka().nodes()) {
            bridges.awaitView(node.id(), again.metadataOffset());
            assertThat(fence(bridges, node.id(), id)).isEqualTo("v1;dr;1;MIRRORING;" + BLOCK + ";0=STOPPING");
        }
        assertThat(bridges.refusal(broker, new Request.ReserveProducerIds(6_999_999))
                        .code())
                .isEqualTo(ErrorCode.NOT_MONOTONIC);
    }

    private static long written(BridgeCluster bridges, int broker, Request request) throws BridgeException {
        return bridges.call(broker, request, Response.Written.class).metadataOffset();
    }

    private static Response.FenceAdvanced advance(
            BridgeCluster bridges, int broker, UUID id, Phase phase, boolean stop, Integer... partitions)
            throws BridgeException {
        return bridges.call(
                broker,
                new Request.AdvanceFence(REF, id, phase, List.of(partitions), stop),
                Response.FenceAdvanced.class);
    }

    private static String fence(BridgeCluster bridges, int node, UUID id) throws BridgeException {
        return bridges.call(node, new Request.Describe(List.of()), Response.Description.class)
                .fences()
                .getOrDefault(id, new Fence("none", 1, Phase.STOPPED, -1, new TreeMap<>()))
                .toText();
    }

    private static void onlyBrokersAreServed(BridgeCluster bridges, NodeListeners listeners, UUID id) throws Exception {
        grant(bridges, AclOperation.ALTER_CONFIGS);
        Request stop = new Request.AdvanceFence(REF, id, Phase.STOPPED, List.of(0), false);
        int port = bridges.kafka().node(active(bridges)).plan().controllerPort();
        String before = fence(bridges, 1, id);
        assertThat(Errors.forCode(
                        ForgedCall.send(port, listeners.client("alice"), stop).errorCode()))
                .isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(fence(bridges, 1, id)).isEqualTo(before);

        grant(bridges, AclOperation.CLUSTER_ACTION);
        BridgeCluster.until(
                "the right counts: it is what made the difference",
                () -> ForgedCall.send(port, listeners.client("alice"), stop)
                                .unknownTaggedFields()
                                .size()
                        == 1);
        BridgeCluster.until("opened", () -> fence(bridges, 1, id).equals("v1;dr;1;MIRRORING;" + BLOCK + ";0=STOPPED"));
    }

    private static void grant(BridgeCluster bridges, AclOperation operation) throws Exception {
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        bridges.admin()
                .createAcls(List.of(
                        new AclBinding(
                                cluster, new AccessControlEntry("User:alice", "*", operation, AclPermissionType.ALLOW)),
                        // The ACL of the test itself, which has all permissions as long as there is no ACL.
                        new AclBinding(
                                cluster,
                                new AccessControlEntry(
                                        "User:ANONYMOUS", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all()
                .get(30, TimeUnit.SECONDS);
    }

    @Test
    void aControllerWithoutTheAgentIsNamedAndWritesNothing() throws Exception {
        BridgeCluster bridges = BridgeCluster.start(
                CLUSTERS, "bare", KafkaCluster.builder().brokers(1).dedicatedControllers(1));
        KafkaNode controller = bridges.kafka().controllers().get(0);
        UUID id = UUID.randomUUID();
        Fence begun = new Fence("dr", 1, Phase.PREPARING, -1, new TreeMap<>());
        written(bridges, 1, new Request.CreateTopic(id, "orders", 1, (short) 1, 14, Map.of(), begun));
        assertThat(controller.stop()).isTrue();
        controller.reconfigure(NodeOptions::withoutAgent).start();
        bridges.kafka().awaitReady(BridgeCluster.PATIENCE);

        BridgeException refusal =
                bridges.refusal(1, new Request.AdvanceFence(REF, id, Phase.MIRRORING, List.of(0), false));
        assertThat(refusal.code()).isEqualTo(ErrorCode.UNSUPPORTED_BROKER);
        assertThat(refusal).hasMessageContaining("node " + controller.id() + ", runs without a storage bridge");
        assertThat(bridges.call(
                                1,
                                new Request.CheckControllers(List.of(controller.id())),
                                Response.ControllersChecked.class)
                        .problems())
                .containsOnlyKeys(controller.id());
        assertThat(fence(bridges, 1, id)).isEqualTo(begun.toText());
    }
}
