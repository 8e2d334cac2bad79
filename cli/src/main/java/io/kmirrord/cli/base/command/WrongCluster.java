// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.permission.Authorizer;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Notices that a command was sent to a named cluster that does not have its mirror. Mirrors are often named after their source, so
 * operators tend to address the source, even when it is lost. It watches the command's first connection to its own cluster. For one
 * thread, except that it passes later connections through on any.
 */
final class WrongCluster implements Destinations {
    /** A cluster that responds within this time costs no request to another one. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final Set<CliError> ABSENT = EnumSet.of(CliError.UNREACHABLE, CliError.STATE_TOPIC_MISSING);
    private static final Set<CliError> UNKNOWN =
            EnumSet.of(CliError.UNKNOWN_MIRROR, CliError.UNKNOWN_SOURCE, CliError.NO_PEER);

    private final Invocation call;
    private final MirrorSearch search;
    private final AtomicBoolean watched = new AtomicBoolean();
    private Optional<MirrorSearch.Found> found = Optional.empty();
    private boolean lacksMirror;

    /** @param call connects without this class */
    WrongCluster(Invocation call, MirrorSearch search) {
        this.call = call;
        this.search = search;
    }

    /** Returns the failure, with the command for the right cluster if the mirror was found on another one. Blocks for some seconds. */
    CliException addTo(CliException failure) {
        if (!lacksMirror || !(ABSENT.contains(failure.error()) || UNKNOWN.contains(failure.error()))) {
            return failure;
        }
        return found.or(search::run)
                .map(other -> other.certain()
                        ? failure.withRemedy(other.advice())
                        : failure.withRemedyAfter(other.advice() + ". Otherwise, "))
                .orElse(failure);
    }

    @Override
    public Destination open(StateTopicConfig config, boolean create, Clock clock) {
        return watch(config, () -> call.destinations().open(config, create, clock));
    }

    @Override
    public Destination openReadable(StateTopicConfig config, Clock clock) {
        return watch(config, () -> call.destinations().openReadable(config, clock));
    }

    private Destination watch(StateTopicConfig config, Supplier<Destination> open) {
        if (watched.get() || !address(config).equals(address(call.cluster().config())) || watched.getAndSet(true)) {
            return open.get();
        }
        CompletableFuture<Destination> opening = Parallel.start("mirrorctl-open", open);
        CompletableFuture<Boolean> ended = opening.handle((opened, problem) -> true);
        if (!Parallel.endsWithin(PATIENCE, ended).join()) {
            // The other clusters can be lost, and must not delay a failover on this one.
            CompletableFuture<Optional<MirrorSearch.Found>> searching = Parallel.start(
                    "mirrorctl-search", () -> isReachable(config) || ended.isDone() ? Optional.empty() : search.run());
            CompletableFuture.anyOf(ended, searching).join();
            found = searching.getNow(Optional.empty());
        }
        if (found.isPresent() && !ended.isDone()) {
            giveUpOrNote(found.get(), config, opening);
        }
        try {
            Destination destination = opening.join();
            lacksMirror = !destination.read(search::isOn);
            return destination;
        } catch (CompletionException e) {
            lacksMirror = e.getCause() instanceof CliException failure && ABSENT.contains(failure.error());
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static String address(StateTopicConfig config) {
        return String.valueOf(config.clientProperties().get("bootstrap.servers"));
    }

    /** Tells a cluster that is slow to open, for example because its state topic is large, from one that is unreachable. */
    private boolean isReachable(StateTopicConfig config) {
        return Peers.first(call.cluster().name().stream().toList(), PATIENCE, name -> {
                    try (TopicLookup lookup = topics(config)) {
                        return lookup.clusterId();
                    }
                })
                .isPresent();
    }

    /** A slow cluster can have a mirror of the same name, whose failover must not be abandoned for a guess. */
    private void giveUpOrNote(
            MirrorSearch.Found other, StateTopicConfig config, CompletableFuture<Destination> opening) {
        if (!other.certain()) {
            call.note("still waiting for " + call.cluster().name().orElseThrow() + "; " + other.advice());
            return;
        }
        var _ = opening.thenAccept(Destination::close);
        lacksMirror = true;
        throw CliError.UNREACHABLE.with("no response yet from " + address(config));
    }

    @Override
    public boolean hasLiveHeartbeats() {
        return call.destinations().hasLiveHeartbeats();
    }

    @Override
    public void requireListening(StateTopicConfig config) {
        call.destinations().requireListening(config);
    }

    @Override
    public boolean responds(StateTopicConfig config) {
        return call.destinations().responds(config);
    }

    @Override
    public Authorizer authorizer() {
        return call.destinations().authorizer();
    }

    @Override
    public TopicLookup topics(StateTopicConfig config) {
        return call.destinations().topics(config);
    }
}
