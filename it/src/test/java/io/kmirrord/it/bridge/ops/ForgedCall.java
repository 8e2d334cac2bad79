// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.ops;

import io.kmirrord.bridge.wire.EncodedFrame;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.WireVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.AllocateProducerIdsRequest;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/** A bridge's request to the active controller, sent by a client that is not a bridge. Stateless. */
final class ForgedCall {
    private static final int TAG = 0x6b6d0000;
    private static final long TIMEOUT_MS = 30_000;

    private ForgedCall() {}

    /** Sends a request to the controller at a port of this machine and returns its response. */
    static AllocateProducerIdsResponseData send(int port, Map<String, Object> client, Request request)
            throws IOException {
        Node controller = new Node(1, "127.0.0.1", port);
        Map<String, Object> config = new HashMap<>(client);
        config.put("bootstrap.servers", "127.0.0.1:" + port);
        EncodedFrame frame = Frames.encode(WireVersion.MAX, 1, request);
        byte[] bytes = new byte[frame.head().remaining()];
        frame.head().get(bytes);
        AllocateProducerIdsRequestData data =
                new AllocateProducerIdsRequestData().setBrokerId(-1).setBrokerEpoch(-1);
        data.unknownTaggedFields().add(new RawTaggedField(TAG, bytes));
        try (Metrics metrics = new Metrics();
                NetworkClient network = network(new AdminClientConfig(config), metrics, controller)) {
            if (!NetworkClientUtils.awaitReady(network, controller, Time.SYSTEM, TIMEOUT_MS)) {
                throw new IOException("no connection to port " + port);
            }
            long now = Time.SYSTEM.milliseconds();
            ClientRequest call = network.newClientRequest(
                    controller.idString(), new AllocateProducerIdsRequest.Builder(data), now, true);
            return ((AllocateProducerIdsResponse) NetworkClientUtils.sendAndReceive(network, call, Time.SYSTEM)
                            .responseBody())
                    .data();
        }
    }

    private static NetworkClient network(AdminClientConfig config, Metrics metrics, Node controller) {
        return ClientUtils.createNetworkClient(
                config,
                List.of(),
                "forged",
                metrics,
                "forged",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                (int) TIMEOUT_MS,
                null,
                new ManualMetadataUpdater(List.of(controller)),
                new org.apache.kafka.clients.DefaultHostResolver(),
                null,
                null);
    }
}
