// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Directions;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.FollowUps;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.salvage.replay.UnreplayedSalvages;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link FollowUps} of mirrors, also from a source that has a reverse mirror and has just responded. For one thread; blocks. */
record FollowUpReader(Invocation call, Destination destination, DirectionReader sources) {
    FollowUps of(MirrorReport mirror, Directions directions, Predicate<String> wanted) {
        Optional<Directions.Source> source = directions.source();
        List<LostRecordsReport> unreplayed =
                new ArrayList<>(destination.read(view -> new UnreplayedSalvages(view, mirror.mirror())
                        .reportsOf(wanted, call.cluster().name(), source.map(Directions.Source::name))));
        Set<UUID> ids = directions.own().stream()
                .map(MirroredTopic::desired)
                .filter(topic -> wanted.test(topic.topic()))
                .flatMap(topic -> Stream.ofNullable(topic.topicId()))
                .collect(Collectors.toSet());
        Map<String, Set<String>> reverse = source.map(Directions.Source::opposite).orElse(List.of()).stream()
                .map(MirroredTopic::desired)
                .filter(topic -> ids.contains(topic.topicId()))
                .collect(Collectors.groupingBy(
                        StateView.DesiredTopic::mirror,
                        TreeMap::new,
                        Collectors.mapping(StateView.DesiredTopic::topic, Collectors.toSet())));
        source.ifPresent(peer -> {
            try {
                reverse.forEach((name, topics) -> unreplayed.addAll(sources.stateOf(peer)
                        .readToEnd(view -> new UnreplayedSalvages(view, name)
                                .reportsOf(
                                        topics::contains,
                                        Optional.of(peer.name()),
                                        call.cluster().name()))));
            } catch (CliException e) {
                call.note("warning: the salvages of " + peer.name() + " were not checked: " + e.detail());
            }
        });
        return new FollowUps(List.copyOf(unreplayed));
    }
}
