// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Recorded;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Notifies the operator how long the compacted topics of a failover or drill can still resume incrementally. Sends no request. */
final class DeadlineNotice {

    private DeadlineNotice() {}

    private record Deadline(String topic, long atMs, long retentionMs) {}

    static ChangeReport addTo(
            ChangeReport report, Destination destination, MirrorSnapshot after, Set<String> topics, long nowMs) {
        List<Deadline> failback = new ArrayList<>();
        List<Deadline> drill = new ArrayList<>();
        for (Deadline deadline : destination.read(view -> deadlines(view, after, topics))) {
            (after.drilled().contains(deadline.topic()) ? drill : failback).add(deadline);
        }
        ChangeReport noted = drill.isEmpty()
                ? report
                : report.withExpiry(new ChangeReport.Expiry(
                        drill.get(0).atMs(), "end the drill " + consequence(drill, nowMs), List.of()));
        if (failback.isEmpty()) {
            return noted;
        }
        List<String> commands = failback.stream()
                .map(one -> "to extend that deadline, run now: "
                        + TombstoneHistory.command(
                                destination.bootstrapServers(),
                                one.topic(),
                                TombstoneHistory.RETENTION + "=" + (one.retentionMs() + CleanerConfigs.EXTENSION_MS)))
                .toList();
        return noted.withExpiry(new ChangeReport.Expiry(
                        failback.get(0).atMs(), "fail back " + consequence(failback, nowMs), commands))
                .folding(commands.subList(1, commands.size()), "--all lists that command for every compacted topic");
    }

    private static String consequence(List<Deadline> deadlines, long nowMs) {
        long atMs = deadlines.get(0).atMs();
        return (atMs > nowMs ? "before " + Instant.ofEpochSecond(atMs / 1000) : "soon")
                + ", or expired tombstones can force a replication from scratch of "
                + Texts.some(deadlines.stream().map(Deadline::topic).toList());
    }

    private static List<Deadline> deadlines(StateView view, MirrorSnapshot after, Set<String> topics) {
        List<Deadline> deadlines = new ArrayList<>();
        for (StateView.DesiredTopic topic : after.topics().values()) {
            long contactMs =
                    Recorded.earliestContactMs(after.statesOf(topic.topicId()).values());
            TombstoneHistory history = TombstoneHistory.afterStop(view, topic);
            if (after.drilled().contains(topic.topic()) || history.equals(TombstoneHistory.NONE)) {
                history = TombstoneHistory.ofSource(view, topic);
            }
            long atMs = history.deadlineMs(history.reachedMs(contactMs));
            if (topics.contains(topic.topic()) && contactMs > 0 && atMs != TombstoneHistory.NEVER) {
                deadlines.add(new Deadline(topic.topic(), atMs, history.retentionMs()));
            }
        }
        deadlines.sort(Comparator.comparingLong(Deadline::atMs).thenComparing(Deadline::topic));
        return deadlines;
    }
}
