// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Directions;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Peers;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.salvage.replay.UnreplayedSalvages;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the directions of mirrors from their cluster, and from each source that is a named cluster. It keeps the sources open for further
 * reads. For one thread; blocks.
 */
final class DirectionReader implements AutoCloseable {
    private static final Duration SOURCE_RESPONSE = Duration.ofSeconds(3);

    private final Invocation call;
    private final Destination destination;
    /** The ids of the clusters that daemons report unreachable. */
    private final Set<String> lost;
    /** By cluster id. */
    private final Map<String, Directions.Source> sources = new HashMap<>();

    /** By cluster id, the names that were tried, so that several mirrors of a lost source wait for it once. */
    private final Map<String, Set<String>> tried = new HashMap<>();

    /** By name. Guarded by {@code this}, as is {@link #closed}, because an opening can outlast the wait for it. */
    private final Map<String, Destination> opened = new HashMap<>();

    private boolean closed;

    /** @param mirrors all that will be read: one that has lost its source spares the stopped ones of that source the wait */
    DirectionReader(Invocation call, Destination destination, List<MirrorReport> mirrors) {
        this.call = call;
        this.destination = destination;
        this.lost = mirrors.stream()
                .filter(mirror -> mirror.sourceAwaySince() != null)
                .flatMap(mirror -> Stream.ofNullable(mirror.sourceClusterId()))
                .collect(Collectors.toSet());
    }

    Directions of(MirrorReport mirror) {
        List<MirroredTopic> own = existing(destination.read(view -> MirroredTopics.of(view, mirror.mirror())));
        String sourceId = mirror.sourceClusterId();
        // An outage must not delay the report on which the operator decides to fail over.
        Optional<Directions.Source> source = sourceId == null || own.isEmpty() || lost.contains(sourceId)
                ? Optional.empty()
                : source(sourceId, candidates(mirror, own));
        return new Directions(call.cluster().name(), own, source);
    }

    private List<MirroredTopic> existing(List<MirroredTopic> topics) {
        List<String> stopped = topics.stream()
                .filter(topic -> !topic.isFollowing())
                .map(topic -> topic.desired().topic())
                .toList();
        Map<String, DestinationTopic> found = stopped.isEmpty() ? Map.of() : destination.topics(stopped);
        return topics.stream()
                .filter(topic -> {
                    DestinationTopic now = found.get(topic.desired().topic());
                    return topic.isFollowing()
                            || (now != null
                                    && (now.isHidden()
                                            || now.topicId()
                                                    .equals(topic.desired().topicId())));
                })
                .toList();
    }

    /** Only stopped topics and the replay of salvages depend on the source so much that it is worth contacting clusters which may be unrelated. */
    private List<String> candidates(MirrorReport mirror, List<MirroredTopic> own) {
        List<String> names = Peers.names(call);
        String profile = SourceSettings.name(mirror.config());
        if (own.stream().allMatch(MirroredTopic::isFollowing) && !hasUnreplayed(mirror)) {
            return names.contains(profile) ? List.of(profile) : List.of();
        }
        return names;
    }

    private boolean hasUnreplayed(MirrorReport mirror) {
        return !destination
                .read(view -> new UnreplayedSalvages(view, mirror.mirror())
                        .reportsOf(topic -> true, call.cluster().name(), Optional.empty()))
                .isEmpty();
    }

    private Optional<Directions.Source> source(String clusterId, List<String> candidates) {
        if (!sources.containsKey(clusterId)) {
            List<String> names = new ArrayList<>(candidates);
            names.removeIf(name ->
                    !tried.computeIfAbsent(clusterId, id -> new HashSet<>()).add(name));
            call.awaiting(
                            "a response from " + String.join(" or ", names),
                            () -> Peers.quietly(call, names, clusterId, SOURCE_RESPONSE, this::read))
                    .ifPresent(found -> sources.put(clusterId, found));
        }
        return Optional.ofNullable(sources.get(clusterId));
    }

    /** Runs on another thread. */
    private Directions.Source read(Endpoint source) {
        String name = source.name().orElseThrow();
        Destination state;
        try {
            // The other way to open it would wait for partitions without a leader.
            state = call.destinations().openReadable(source.config(), call.clock());
        } catch (CliException e) {
            if (e.error() != CliError.STATE_TOPIC_MISSING) {
                throw e;
            }
            return new Directions.Source(name, List.of());
        }
        if (!state.unreadable().isEmpty() || !keep(name, state)) {
            state.close();
            throw new FailedException("the state topic of " + name + " was not read completely");
        }
        String ownId = destination.clusterId();
        return new Directions.Source(name, state.read(view -> MirroredTopics.from(view, ownId)));
    }

    private synchronized boolean keep(String name, Destination state) {
        return !closed && opened.putIfAbsent(name, state) == null;
    }

    /** Returns the state topic of a source that has mirrors. It is valid until this reader is closed. */
    synchronized Destination stateOf(Directions.Source source) {
        return Objects.requireNonNull(opened.get(source.name()));
    }

    @Override
    public synchronized void close() {
        closed = true;
        opened.values().forEach(Destination::close);
    }
}
