// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.ConnectionCheck;
import io.kmirrord.statetopic.permission.Authorizer;
import io.kmirrord.statetopic.permission.KafkaAuthorizer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * {@link Destinations} of real clusters.
 *
 * @param notes receives messages for the operator while the destination does not respond
 */
public record KafkaDestinations(Consumer<String> notes) implements Destinations {
    /** After this time without a response, the cause is diagnosed. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    @Override
    public Destination open(StateTopicConfig config, boolean create, Clock clock) {
        return open(() -> StateClients.openBriefly(config, create), config, clock);
    }

    @Override
    public Destination openReadable(StateTopicConfig config, Clock clock) {
        return open(() -> StateClients.openReadable(config), config, clock);
    }

    @Override
    public boolean hasLiveHeartbeats() {
        return true;
    }

    @Override
    public TopicLookup topics(StateTopicConfig config) {
        return new AdminTopics(config);
    }

    @Override
    public Authorizer authorizer() {
        return new KafkaAuthorizer();
    }

    @Override
    public void requireListening(StateTopicConfig config) {
        try {
            ConnectionCheck.requireListening(config);
        } catch (StateTopicException e) {
            throw ClientErrors.of(e);
        }
    }

    @Override
    public boolean responds(StateTopicConfig config) {
        return ConnectionCheck.responds(config);
    }

    private Destination open(Supplier<CompletableFuture<StateTopic>> open, StateTopicConfig config, Clock clock) {
        var opened = new ArrayDeque<AutoCloseable>();
        try {
            // Does not connect yet, so a failure means invalid settings.
            var topics = new AdminTopics(config);
            opened.push(topics);
            var topic = await(open.get(), config);
            opened.push(topic);
            var progress = StateClients.progressReader(config);
            opened.push(progress);
            var writer = new LazyWriter(() -> StateClients.plainWriter(config, topic));
            return new Destination(topic, writer, progress, topics, config, clock);
        } catch (RuntimeException e) {
            Destination.closeAll(opened);
            throw e;
        }
    }

    private StateTopic await(CompletableFuture<StateTopic> opening, StateTopicConfig config) {
        if (!Parallel.endsWithin(PATIENCE, opening).join()) {
            // The diagnosis takes seconds for a cluster that only accepts connections, and then finds nothing.
            if (!responds(config)) {
                notes.accept("waiting for the cluster at " + config.bootstrapServers());
            }
            try {
                ConnectionCheck.explain(config).forEach(problem -> notes.accept("no response yet from " + problem));
            } catch (StateTopicException e) {
                var _ = opening.thenAccept(StateTopic::close);
                throw ClientErrors.of(e);
            }
        }
        return CommandWaits.await(opening, config.timeout().plusSeconds(10), "opening the state topic");
    }
}
