// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;

/**
 * Queries the readiness of running nodes. A node that does not respond in time is not ready, and no method throws in that case.
 *
 * @param client security settings of Kafka's clients
 */
record Readiness(Map<String, String> client) {
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int ANSWER_TIMEOUT_MS = 5_000;

    static boolean listens(String address) {
        var colon = address.lastIndexOf(':');
        var target = new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        try (var socket = new Socket()) {
            socket.connect(target, CONNECT_TIMEOUT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether the broker at {@code address} itself sees all of {@code brokers} unfenced, and a controller. */
    boolean sees(String address, Set<Integer> brokers) {
        if (!listens(address)) {
            return false;
        }
        try (var admin = admin(address)) {
            var description = admin.describeCluster();
            var seen = description.nodes().get().stream().map(Node::id).collect(Collectors.toSet());
            return seen.containsAll(brokers) && description.controller().get() != null;
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns whether the KRaft quorum has a leader that each of {@code controllers} fetches from. */
    boolean quorumComplete(String address, Set<Integer> controllers) {
        if (!listens(address)) {
            return false;
        }
        try (var admin = admin(address)) {
            var quorum = admin.describeMetadataQuorum().quorumInfo().get();
            var following = quorum.voters().stream()
                    .filter(voter -> voter.replicaId() == quorum.leaderId()
                            || voter.lastFetchTimestamp().isPresent())
                    .map(QuorumInfo.ReplicaState::replicaId)
                    .collect(Collectors.toSet());
            return following.containsAll(controllers);
        } catch (ExecutionException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Admin admin(String address) {
        var properties = new HashMap<String, Object>(client);
        properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, ANSWER_TIMEOUT_MS);
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ANSWER_TIMEOUT_MS);
        return Admin.create(properties);
    }
}
