// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Reads the state topic of the cluster behind a source profile, whether or not a mirror uses that profile. Thread-safe. */
public final class PeerState implements AutoCloseable {

    private final SourceConnection connection;
    private final SourcePositions positions;

    /**
     * Takes ownership of the connection.
     *
     * @param own this cluster's state topic
     */
    public PeerState(SourceConnection connection, StateTopicConfig own, String ownClusterId) {
        this.connection = connection;
        positions = new SourcePositions(connection.client(), connection.stateConfig(own), ownClusterId);
    }

    /**
     * Reads the view to its end; empty if the cluster has no state topic.
     *
     * @param question is also given the id of that cluster
     */
    public <T> CompletableFuture<Optional<T>> read(BiFunction<StateView, String, T> question) {
        return positions.read((view, _) ->
                question.apply(view, connection.client().clusterId().orElseThrow()));
    }

    @Override
    public void close() {
        positions.close();
        connection.close();
    }
}
