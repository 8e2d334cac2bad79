// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.facts.Observation;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.report.MoveFinding;
import io.kmirrord.statemachine.assessment.Evidence;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies the {@link MoveTable} to the assessment that {@code describe} prints. For one thread; blocks.
 *
 * @param selected the topics of the move, including those that the mirror only matches
 * @param accepted the values of {@code --accept}
 */
public record MoveCheck(
        Invocation call,
        Destination destination,
        String mirror,
        Move move,
        Predicate<String> selected,
        Set<String> accepted) {
    public MoveCheck without(Set<String> topics) {
        return new MoveCheck(call, destination, mirror, move, selected.and(topic -> !topics.contains(topic)), accepted);
    }

    /** Returns the current findings. */
    public List<MoveFinding> findings() {
        Observation seen = Snapshot.atHand(
                destination,
                destination.readToEnd(view -> MirrorSnapshot.of(view, mirror)),
                selected,
                call.heartbeats(destination));
        return findings(seen);
    }

    public List<MoveFinding> findings(Observation seen) {
        return findings(seen, evidence(seen));
    }

    List<MoveFinding> findings(Observation seen, Evidence evidence) {
        return MoveFinding.of(move, seen, evidence, accepted);
    }

    /** Leaves out the topics that were excluded since discovery last reported them. */
    public Evidence evidence(Observation seen) {
        TopicPatterns excluded = Patterns.parse(seen.facts().definition().excludes());
        return seen.evidence(
                selected.and(topic -> seen.facts().topics().containsKey(topic) || !excluded.matches(topic)));
    }

    /**
     * Waits until no transient finding blocks the move, and returns the findings.
     *
     * @param error thrown if the move is blocked; its values are the mirror and a reason
     */
    public List<MoveFinding> require(Duration timeout, CliError error) {
        List<MoveFinding> findings = call.waiter(destination, timeout, "nothing was changed")
                .until(this::findings, found -> !mayClear(found));
        List<MoveFinding> blocking =
                findings.stream().filter(MoveFinding::blocks).toList();
        if (blocking.isEmpty()) {
            return findings;
        }
        Set<String> names = new TreeSet<>(accepted);
        blocking.forEach(one -> names.add(one.name()));
        throw error.withRemedy(
                blocking.stream().map(MoveFinding::remedy).distinct().collect(Collectors.joining("; "))
                        + ". Or select the other topics with --topics. To proceed regardless, add --accept "
                        + Texts.shellWord(String.join(",", names)),
                mirror,
                blocking.stream().map(MoveFinding::clause).collect(Collectors.joining("; ")));
    }

    private static boolean mayClear(List<MoveFinding> findings) {
        return findings.stream().anyMatch(MoveFinding::blocks)
                && findings.stream()
                        .filter(MoveFinding::blocks)
                        .allMatch(one -> one.rule().isTransient());
    }
}
