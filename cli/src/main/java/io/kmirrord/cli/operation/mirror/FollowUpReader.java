// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.mirror;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Directions;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.operation.ChangedConfigs;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.Snapshot;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.replay.UnreplayedSalvages;
import io.kmirrord.cli.report.ChangedConfigsReport;
import io.kmirrord.cli.report.FollowUps;
import io.kmirrord.cli.report.LostRecordsReport;
import io.kmirrord.cli.report.MirrorReport;
import io.kmirrord.statemachine.stage.MirroredTopic;
import io.kmirrord.statemachine.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the {@link FollowUps} of mirrors, also from a source that has a reverse mirror and has just responded. For one thread; blocks. */
record FollowUpReader(Invocation call, Destination destination, DirectionReader sources) {
    FollowUps of(MirrorReport mirror, Directions directions, Predicate<String> wanted) {
        Optional<Directions.Source> source = directions.source();
        List<LostRecordsReport> own = destination.read(view -> new UnreplayedSalvages(view, mirror.mirror())
                .reportsOf(wanted, call.cluster().name(), source.map(Directions.Source::name)));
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
        if (!reverse.isEmpty()) {
            String name = source.orElseThrow().name();
            try {
                return new FollowUps(own, List.of()).and(withSource(mirror, wanted, source.orElseThrow(), reverse));
            } catch (CliException e) {
                call.note("warning: the salvages and configs of " + name + " were not checked: " + e.detail());
            }
        }
        return new FollowUps(
                own, changed(new ChangedConfigs(destination, mirror.mirror(), Optional.empty()), wanted, () -> mirror));
    }

    private FollowUps withSource(
            MirrorReport mirror, Predicate<String> wanted, Directions.Source peer, Map<String, Set<String>> reverse) {
        Destination source = sources.stateOf(peer);
        FollowUps all = new FollowUps(
                List.of(),
                changed(new ChangedConfigs(destination, mirror.mirror(), Optional.of(source)), wanted, () -> mirror));
        for (Map.Entry<String, Set<String>> one : reverse.entrySet()) {
            Predicate<String> topics = one.getValue()::contains;
            all = all.and(new FollowUps(
                    source.readToEnd(view -> new UnreplayedSalvages(view, one.getKey())
                            .reportsOf(
                                    topics,
                                    Optional.of(peer.name()),
                                    call.cluster().name())),
                    changed(
                            new ChangedConfigs(source, one.getKey(), Optional.of(destination)),
                            topics,
                            () -> Snapshot.of(
                                            source,
                                            Optional.of(one.getKey()),
                                            Patterns.parse(List.of()),
                                            call.heartbeatsAtHand(source))
                                    .get(0))));
        }
        return all;
    }

    /** Until the standby has caught up, the raised values still protect the tombstones that it lacks. */
    private List<ChangedConfigsReport> changed(
            ChangedConfigs configs, Predicate<String> wanted, Supplier<MirrorReport> standby) {
        Map<String, ChangedConfigsReport> changed =
                configs.read(wanted, call.clock().millis());
        Set<String> caughtUp = changed.isEmpty() ? Set.of() : standby.get().caughtUp();
        return changed.entrySet().stream()
                .filter(topic -> caughtUp.contains(topic.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
