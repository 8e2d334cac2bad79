// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.mirror;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.facts.Directions;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.operation.Endpoint;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.Peers;
import io.kmirrord.cli.report.MirrorReport;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statemachine.stage.MirroredTopic;
import io.kmirrord.statemachine.stage.MirroredTopics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the directions of mirrors from their cluster, and from each source that is a named cluster. For one thread; blocks. */
final class DirectionReader {
    private static final Duration SOURCE_RESPONSE = Duration.ofSeconds(3);

    private final Invocation call;
    private final Destination destination;
    private final Map<Search, Optional<Directions.Source>> sources = new HashMap<>();

    private record Search(String clusterId, List<String> names) {}

    DirectionReader(Invocation call, Destination destination) {
        this.call = call;
        this.destination = destination;
    }

    Directions of(MirrorReport mirror) {
        List<MirroredTopic> own = existing(destination.read(view -> MirroredTopics.of(view, mirror.mirror())));
        String sourceId = mirror.sourceClusterId();
        // An outage must not delay the report on which the operator decides to fail over.
        Optional<Directions.Source> source = sourceId == null || own.isEmpty() || mirror.sourceAwaySince() != null
                ? Optional.empty()
                : sources.computeIfAbsent(new Search(sourceId, candidates(mirror, own)), this::read);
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

    /** Only stopped topics depend on the source so much that it is worth contacting clusters which may be unrelated. */
    private List<String> candidates(MirrorReport mirror, List<MirroredTopic> own) {
        List<String> names = Peers.names(call);
        String profile = SourceSettings.name(mirror.config());
        if (own.stream().allMatch(MirroredTopic::isFollowing)) {
            return names.contains(profile) ? List.of(profile) : List.of();
        }
        return names;
    }

    private Optional<Directions.Source> read(Search search) {
        return Peers.quietly(
                call,
                search.names(),
                search.clusterId(),
                SOURCE_RESPONSE,
                source -> new Directions.Source(source.name().orElseThrow(), opposite(source)));
    }

    private List<MirroredTopic> opposite(Endpoint source) {
        String ownId = destination.clusterId();
        try (Destination state = call.destinations().open(source.config(), false, call.clock())) {
            return state.read(view -> MirroredTopics.from(view, ownId));
        } catch (CliException e) {
            if (e.error() != CliError.STATE_TOPIC_MISSING) {
                throw e;
            }
            return List.of();
        }
    }
}
