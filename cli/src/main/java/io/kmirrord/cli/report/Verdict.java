// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Judges a mirror in one sentence. Pure. */
final class Verdict {
    /** A copy that is behind for longer needs somebody's attention. */
    private static final long BEHIND_MS = 60_000;

    private Verdict() {}

    /** Returns the sentence: healthy, or everything that is wrong. */
    static String of(MirrorReport mirror) {
        var name = "mirror " + mirror.mirror();
        if (mirror.topics().isEmpty()) {
            return name + " has no topics to show";
        }
        var wrong = wrong(mirror);
        return wrong.isEmpty()
                ? name + " is healthy: " + counts(mirror) + behind(mirror)
                : name + " needs attention: " + String.join("; ", wrong) + hint(mirror);
    }

    /** Returns whether a daemon gets no response from the source, or every active partition failed for that reason. */
    static boolean isSourceDown(MirrorReport mirror) {
        List<PartitionReport> active = mirror.topics().stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .flatMap(topic -> topic.partitions().stream())
                .toList();
        return !active.isEmpty()
                && (mirror.sourceAwaySince() != null
                        || active.stream()
                                .map(PartitionReport::failure)
                                .allMatch(failure -> failure != null
                                        && failure.code().equals(FailureCode.SOURCE_UNREACHABLE.name())));
    }

    private static String hint(MirrorReport mirror) {
        return isSourceDown(mirror)
                ? "; to preview a failover, run `mirrorctl plan failover " + mirror.mirror() + "`"
                : "";
    }

    private static List<String> wrong(MirrorReport mirror) {
        var wrong = new ArrayList<String>();
        if (mirror.sourceAwaySince() != null) {
            wrong.add("no response from the source since " + mirror.sourceAwaySince());
        } else if (isSourceDown(mirror)) {
            wrong.add("the source is unreachable for the listed partitions");
        }
        var all = mirror.states().values().stream().mapToLong(Long::longValue).sum();
        var failed = mirror.states().getOrDefault("FAILED", 0L);
        if (failed > 0) {
            wrong.add(failed + " of " + Plural.of(all, "partition") + " FAILED");
        }
        var others = mirror.problems().stream()
                        .mapToLong(problem -> problem.partitions().size())
                        .sum()
                - failed;
        if (others > 0) {
            wrong.add(others + " of " + Plural.of(all, "partition") + " not in the desired state");
        }
        var lagMs = mirror.lagMs();
        if (lagMs != null && lagMs >= BEHIND_MS) {
            wrong.add("replication lag " + Durations.text(lagMs));
        }
        return wrong;
    }

    private static String counts(MirrorReport mirror) {
        return mirror.states().entrySet().stream()
                .map(state -> Plural.of(state.getValue(), "partition") + " " + state.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String behind(MirrorReport mirror) {
        var lagMs = mirror.lagMs();
        return lagMs == null ? "" : ", replication lag " + Durations.behind(lagMs);
    }
}
