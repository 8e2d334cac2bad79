// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.daemon.datapath.partition.PeerState;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Problems;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what the clusters behind this host's source profiles mirror from this cluster. Confined to one thread; blocks. */
final class Peers implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

    /** A cluster that does not respond must not delay the others. Its reading continues, and a later round uses the result. */
    private static final long PATIENCE_S = 3;

    /** A new client forgets its wait after a rejected authentication, so frequent ones could lock the account. */
    private static final long RECONNECT_NS = TimeUnit.MINUTES.toNanos(10);

    private final SourceProfiles profiles;
    private final SourceClients clients;
    private final StateTopicConfig state;
    private final String clusterId;
    private final Map<String, Peer> peers = new ConcurrentHashMap<>();

    private final Set<String> unreadable = new HashSet<>();

    private static final class Peer {
        private final String digest;
        private final PeerState state;
        private long readNs = System.nanoTime();
        private @Nullable CompletableFuture<Map<UUID, PeerTopic>> reading;

        Peer(String digest, PeerState state) {
            this.digest = digest;
            this.state = state;
        }
    }

    Peers(SourceProfiles profiles, SourceClients clients, StateTopicConfig state, String clusterId) {
        this.profiles = profiles;
        this.clients = clients;
        this.state = state;
        this.clusterId = clusterId;
    }

    /** Returns the names of the profiles. */
    List<String> names() {
        try {
            return profiles.names();
        } catch (IOException e) {
            throw new NoAnswerException("cannot list sources.dir: " + e, e);
        }
    }

    /** Returns the topics of each cluster that has responded, by its profile, and disconnects from all but the named ones. */
    Map<String, Map<UUID, PeerTopic>> read(List<String> names) {
        List.copyOf(peers.keySet()).stream()
                .filter(name -> !names.contains(name))
                .forEach(this::drop);
        names.forEach(this::request);
        CompletableFuture<?>[] readings = peers.values().stream()
                .flatMap(peer -> Stream.ofNullable(peer.reading))
                .toArray(CompletableFuture[]::new);
        Calls.await(() -> Parallel.endsWithin(Duration.ofSeconds(PATIENCE_S), CompletableFuture.allOf(readings)));
        Map<String, Map<UUID, PeerTopic>> found = new TreeMap<>();
        peers.forEach((name, peer) -> {
            CompletableFuture<Map<UUID, PeerTopic>> reading = peer.reading;
            if (reading == null || !reading.isDone()) {
                return;
            }
            peer.reading = null;
            if (reading.state() == Future.State.SUCCESS) {
                found.put(name, reading.resultNow());
                unreadable.remove(name);
                peer.readNs = System.nanoTime();
            } else {
                if (unreadable.add(name)) {
                    LOG.info(
                            "source profile '{}': cannot check that cluster for failovers away from this one; retrying: {}",
                            name,
                            reading.isCancelled() ? "cancelled" : Problems.text(reading.exceptionNow()));
                }
                // The address may lead to a rebuilt cluster, which this client would reject permanently.
                if (System.nanoTime() - peer.readNs > RECONNECT_NS) {
                    drop(name);
                }
            }
        });
        return found;
    }

    private void request(String name) {
        try {
            SourceSettings settings =
                    MirrorSettings.parse(Map.of(SourceSettings.PROFILE, name)).source();
            String digest = profiles.of(settings).digest();
            Peer peer = peers.get(name);
            if (peer == null || !peer.digest.equals(digest)) {
                drop(name);
                peer = new Peer(digest, new PeerState(clients.open(name, settings, null), state, clusterId));
                peers.put(name, peer);
            }
            if (peer.reading == null) {
                peer.reading = peer.state
                        .read((view, id) ->
                                id.equals(clusterId) ? Map.<UUID, PeerTopic>of() : PeerTopic.read(view, id, clusterId))
                        .thenApply(topics -> topics.orElse(Map.of()));
            }
        } catch (ProfileException | SettingsException e) {
            LOG.debug("source profile '{}' cannot be used", name, e);
        }
    }

    private void drop(String name) {
        Peer peer = peers.remove(name);
        if (peer != null) {
            peer.state.close();
        }
    }

    /** Thread-safe. */
    @Override
    public void close() {
        List.copyOf(peers.keySet()).forEach(this::drop);
    }
}
