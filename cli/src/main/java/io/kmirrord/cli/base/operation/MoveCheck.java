// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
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
    /** More obstacles than these are summarized by cause. */
    private static final int OBSTACLES = 8;

    private static final int CAUSES = 20;

    /** Returns the check of a failover or stop of the command's mirror. */
    public static MoveCheck ofFailover(Invocation call, Destination destination, Predicate<String> selected) {
        return new MoveCheck(call, destination, call.mirror(), Move.FAILOVER, selected, Set.of());
    }

    public MoveCheck without(Set<String> topics) {
        return new MoveCheck(call, destination, mirror, move, selected.and(topic -> !topics.contains(topic)), accepted);
    }

    /** Uses only the daemons' last reports, and tolerates failed requests: a failover waits neither for the source nor for a coordinator. */
    public Observation observe() {
        return Snapshot.despiteErrors(
                call,
                destination,
                destination.read(view -> MirrorSnapshot.of(view, mirror)),
                selected,
                call.heartbeatsAtHand(destination));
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
        return seen.evidenceForMove(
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
                "resolve these causes (see `mirrorctl describe " + mirror
                        + " --all`), or select the other topics with --topics. To proceed regardless, add --accept "
                        + Commands.word(String.join(",", names)),
                mirror,
                withFullDisks(MoveFinding.listing("these findings block it", blocking)));
    }

    /** Returns the reason of a comparison that has failed, with a line for each of its worst obstacles if there are several. */
    public static String obstacles(RecordValue.Outcome outcome) {
        ObstacleLines found = ObstacleLines.of(outcome);
        if (found.lines().size() < 2) {
            return outcome.message();
        }
        return found.lines().size() > OBSTACLES ? summary(found, List.of()) : listed("", found.texts());
    }

    /** Leaves out the causes that are explained elsewhere. */
    private static String summary(ObstacleLines found, List<String> explained) {
        List<List<ObstacleLines.Line>> causes = found.byCause().stream()
                .filter(same -> !explained.contains(same.get(0).cause()))
                .toList();
        List<String> lines = new ArrayList<>();
        causes.stream()
                .limit(CAUSES)
                .forEach(same -> lines.add(same.get(0).text()
                        + (same.size() == 1
                                ? ""
                                : " (and " + (found.omitted() > 0 ? "at least " : "") + (same.size() - 1)
                                        + " more like it)")));
        if (causes.size() > CAUSES) {
            lines.add("and " + Plural.of(causes.size() - CAUSES, "more cause"));
        }
        return listed(" " + (found.lines().size() + found.omitted()) + " obstacles", lines);
    }

    private static String listed(String count, List<String> lines) {
        return lines.stream()
                .map(line -> System.lineSeparator() + "  " + line)
                .collect(Collectors.joining("", "the comparison with the source found" + count, ""));
    }

    /**
     * Adds to such a reason the full disks, and the damage that equal end offsets do not show but that would block the next attempt.
     * Among many obstacles, the missing topics are replaced by their findings, which count all of them.
     */
    public String withUncompared(String reason, ObstacleLines found) {
        Observation seen = observe();
        Evidence known = evidence(seen);
        boolean many = found.lines().size() > OBSTACLES;
        List<MoveFinding> shown = findings(seen, known).stream()
                .filter(MoveFinding::blocks)
                .filter(one ->
                        one.rule().consequence() == Consequence.DIFFERENT || (many && one.rule() == MoveRule.MISSING))
                .toList();
        List<String> explained = shown.stream()
                .filter(one -> one.rule() == MoveRule.MISSING && one.reason() != null)
                .map(one -> ObstacleLines.cause("topic", one.reason()))
                .toList();
        return MoveFinding.listing(withFullDisks(many ? summary(found, explained) : reason), shown);
    }

    /** Returns the selected mirror topics that were deleted on the destination. */
    public Set<String> deleted() {
        return deleted(evidence(observe()));
    }

    public static Set<String> deleted(Evidence known) {
        return known.partitions().stream()
                .filter(one -> one.local().deleted())
                .map(PartitionEvidence::topic)
                .collect(Collectors.toSet());
    }

    /** Adds the full disks to the reason why a move was not done. A comparison with the source sees only the lag that they cause. */
    public String withFullDisks(String reason) {
        return reason
                + destination
                        .read(view -> FullDisks.of(view, mirror))
                        .map(text -> System.lineSeparator() + "  " + text)
                        .orElse("");
    }

    private static boolean mayClear(List<MoveFinding> findings) {
        return findings.stream().anyMatch(MoveFinding::blocks)
                && findings.stream()
                        .filter(MoveFinding::blocks)
                        .allMatch(one -> one.rule().isTransient());
    }
}
