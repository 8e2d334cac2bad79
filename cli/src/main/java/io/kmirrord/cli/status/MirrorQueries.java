// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Directions;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.report.FollowUps;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.RpoLimitsReport;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports the state of mirrors. For one thread; blocks. */
public record MirrorQueries(Invocation call) {
    public ListReport list(Destination destination) {
        Heartbeats heartbeats = call.heartbeats(destination);
        return ListReport.of(
                withStages(
                        destination, Snapshot.of(destination, Optional.empty(), Patterns.parse(List.of()), heartbeats)),
                destination.read(SwitchoverReport::of),
                heartbeats.moved(),
                destination.read(RpoLimitsReport::of));
    }

    /** Describes one mirror, or all if none is named. */
    public DescribeReport describe(
            Destination destination, Optional<String> mirror, TopicPatterns patterns, boolean onlyFailed) {
        Heartbeats heartbeats = call.heartbeats(destination);
        List<MirrorReport> mirrors = new ArrayList<>();
        List<MirrorReport> seen = Snapshot.of(destination, mirror, patterns, heartbeats);
        try (DirectionReader reader = new DirectionReader(call, destination, seen)) {
            FollowUpReader followUps = new FollowUpReader(call, destination, reader);
            for (MirrorReport one : seen) {
                Directions directions = reader.of(one);
                MirrorReport staged =
                        one.withStages(directions, followUps.of(one, directions, Snapshot.wanted(patterns)));
                mirrors.add(onlyFailed ? staged.onlyFailed() : staged);
            }
        }
        return DescribeReport.of(mirrors, heartbeats, destination.warnings(), destination.read(SwitchoverReport::of));
    }

    private List<MirrorReport> withStages(Destination destination, List<MirrorReport> mirrors) {
        try (DirectionReader directions = new DirectionReader(call, destination, mirrors)) {
            return mirrors.stream()
                    .map(mirror -> mirror.withStages(directions.of(mirror), FollowUps.NONE))
                    .toList();
        }
    }

    public LagReport lag(Destination destination, TopicPatterns patterns) {
        MirrorReport report = Snapshot.of(
                        destination, Optional.of(call.mirror()), patterns, call.heartbeats(destination))
                .get(0);
        return LagReport.of(report, call.clock().millis());
    }
}
