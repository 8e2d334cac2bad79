// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.start.FromScratch;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A failback, and the confirmations that it needs. Immutable.
 *
 * @param mirror as the operator named it
 * @param patterns the operator's selection
 * @param uploaded partitions whose records to truncate are in tiered storage
 * @param liveGroups the groups that consume the topics on the returned cluster; an empty optional if that is unknown
 */
public record FailbackPlan(
        String mirror,
        TopicPatterns patterns,
        Direction direction,
        ReverseMirror reverse,
        Divergence divergence,
        OlderRecords older,
        List<String> uploaded,
        TruncationForecast forecast,

        FromScratch fromScratch,
        Optional<Set<String>> liveGroups) {

    private static final int MOST_PARTITIONS = 100;
    private static final int SUMMARY_PARTITIONS = 8;
    private static final String OTHERS = "truncate also";

    /**
     * The operator's confirmations.
     *
     * @param loss the value of {@code --confirm-loss}
     * @param active the value of {@code --active}
     */
    public record Consent(long loss, Optional<String> active, boolean overwriteLocal) {}

    private String active() {
        return direction.active().name();
    }

    private String returned() {
        return direction.returned().name();
    }

    /**
     * Rejects a failback into the cluster that the applications use, or one that Kafka cannot truncate. No confirmation overrides this.
     *
     * @throws CliException NO_FAILBACK
     */
    public void requireStandby(Consent consent) {
        String remedy =
                "if the failover was a drill, end it as in docs/runbooks/drill.md. Otherwise move the applications to "
                        + active() + ", then retry";
        if (!consent.active().orElse(active()).equals(active())) {
            throw CliError.NO_FAILBACK.withRemedy(
                    remedy,
                    mirror,
                    "--active names " + consent.active().get() + ", but " + active()
                            + " took over at the last failover");
        }
        List<String> inUse = divergence.recent().stream()
                .filter(divergence.unused()::contains)
                .toList();
        if (!inUse.isEmpty()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    remedy + ". To leave these topics on " + returned() + ", select the others with --topics",
                    mirror,
                    returned() + " appears to be the active cluster of " + Texts.some(inUse)
                            + ": since their failover, clients have written to it, and not to " + active());
        }
        if (!uploaded.isEmpty()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    "select the other topics with --topics, and replicate these from scratch as in docs/deploy/storage-bridge.md",
                    mirror,
                    "on " + returned() + ", the records to truncate in " + Texts.some(uploaded)
                            + " are in tiered storage, which Kafka cannot truncate (UPLOADED_DATA)");
        }
        Optional<String> waiting = forecast.waiting();
        if (waiting.isPresent()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    RefusalCode.REPLICAS_NOT_READY.remedy(),
                    mirror,
                    returned() + " cannot yet truncate " + waiting.get());
        }
    }

    /**
     * Returns the missing confirmations, as advice; empty if nothing is missing. The number must match exactly, so that a cluster whose
     * producers are running is not truncated with a number from an earlier plan.
     */
    private Optional<String> missing(Consent consent) {
        List<String> flags = new ArrayList<>();
        String condition = "if the applications use " + active() + ", ";
        if (consent.active().isEmpty()
                && !(divergence.recent().isEmpty() && divergence.unused().isEmpty())) {
            flags.add("--active " + active());
            String doubt = divergence.recent().isEmpty()
                    ? "no client has written to " + Texts.some(divergence.unused()) + " since the failover"
                    : returned()
                            + " has offsets from after the failover too. Unless they are only the markers of transactions that timed out, both clusters were written; stop any producers on "
                            + returned();
            condition = doubt + ". Only if the applications use " + active() + ", and the failover was not a drill, ";
        }
        if (consent.active().isEmpty() && flags.isEmpty() && !liveGroups.equals(Optional.of(Set.of()))) {
            flags.add("--active " + active());
            condition = liveGroups
                            .map(groups -> "these groups still consume the topics on " + returned() + ": "
                                    + Texts.some(groups))
                            .orElse("the groups of " + returned() + " cannot be listed")
                    + ". Only if the applications use " + active() + ", and the failover was not a drill, ";
        }
        if (divergence.records() > 0 && consent.loss() != divergence.records()) {
            flags.add("--confirm-loss " + divergence.records());
        }
        if (fromScratch.needsConsent() && !consent.overwriteLocal()) {
            flags.add("--overwrite-local");
        }
        return flags.isEmpty()
                ? Optional.empty()
                : Optional.of(condition + "run failback with " + String.join(" ", flags) + " for the same topics");
    }

    /**
     * Requires every confirmation.
     *
     * @throws CliException FAILBACK_UNCONFIRMED
     */
    public void requireConsent(Consent consent) {
        Optional<String> missing = missing(consent);
        if (missing.isPresent()) {
            StringBuilder lines = new StringBuilder();
            tails(SUMMARY_PARTITIONS)
                    .forEach((key, text) -> lines.append(System.lineSeparator() + "  " + key + ": " + text));
            throw CliError.FAILBACK_UNCONFIRMED.withRemedy(missing.get(), mirror, String.join("; ", steps()), lines);
        }
        fromScratch.require("failback", mirror, consent.overwriteLocal());
    }

    /** Returns the groups for which the daemon may reject the truncation; none if nothing is truncated or they are unknown. */
    public Set<String> consumersInTheWay() {
        return divergence.tails().isEmpty() ? Set.of() : liveGroups.orElse(Set.of());
    }

    /** Returns the steps, each as a verb phrase; none if an earlier run has started every topic. */
    public List<String> steps() {
        List<String> steps = new ArrayList<>();
        reverse.create().ifPresent(create -> steps.add("create mirror " + create.mirror() + " on " + returned()));
        if (!direction.topics().isEmpty()) {
            steps.add("make these topics read-only on " + returned() + ": " + Texts.some(direction.topics()));
            if (divergence.records() > 0) {
                steps.add(truncation());
            }
            steps.add(
                    "replicate " + Texts.some(reverse.includes().texts()) + " from " + active() + " to " + returned());
            steps.addAll(fromScratch.steps());
        }
        return steps;
    }

    private String truncation() {
        return "salvage and truncate " + Plural.of(divergence.records(), "record") + " on " + returned() + " that "
                + active() + " lacks";
    }

    private Map<String, String> roles() {
        return Map.of("active cluster", active(), "returned cluster", returned());
    }

    private Map<String, String> details() {
        Map<String, String> details = tails(MOST_PARTITIONS);
        details.putAll(roles());
        details.putAll(older.details());
        details.put("records to truncate", Long.toString(divergence.records()));
        return details;
    }

    /** Prefers the partitions that were written after the failover, and then those that lose their whole log. */
    private Map<String, String> tails(int most) {
        Map<String, String> tails = new TreeMap<>();
        divergence.tails().stream()
                .sorted(Comparator.comparingInt(
                        tail -> tail.isRecent() ? 0 : tail.first() == tail.log().start() ? 1 : 2))
                .limit(most)
                .forEach(tail -> tails.put(
                        "truncate " + tail.partition(),
                        "offsets " + tail.first() + " to " + (tail.log().end() - 1)
                                + (tail.first() == tail.log().start() ? ", the whole log" : "")
                                + (tail.isRecent() ? ", written after the failover" : "")));
        int others = divergence.tails().size() - most;
        if (others > 0) {
            tails.put(OTHERS, Plural.of(others, "other partition"));
        }
        tails.putAll(forecast.details());
        tails.putAll(fromScratch.details());
        return tails;
    }

    /** Adds the roles, the notes and the topics that are left out to the report of the start. */
    public ChangeReport review(ChangeReport report) {
        List<PartitionResult> results = new ArrayList<>(report.partitions());
        Set<String> reported = results.stream().map(PartitionResult::topic).collect(Collectors.toSet());
        direction.leftOut().stream()
                .filter(topic -> !reported.contains(topic.topic()))
                .forEach(results::add);
        return report.with(notes(), roles())
                .with(replay(), older.details())
                .withPartitions(results)
                .named(mirror)
                .withNext(next());
    }

    /** A repeated failback no longer sees the records that its first run truncated. */
    private List<String> replay() {
        return divergence.records() == 0 && direction.started().isEmpty()
                ? List.of()
                : List.of("to recover salvaged records, run `mirrorctl --cluster " + returned() + " salvage replay "
                        + reverse.name() + " --peer " + active() + Commands.topics(selection())
                        + "` on the broker hosts of " + returned());
    }

    /** Returns the operator's selection for the reverse mirror, in which a prefix gives the topics other names. */
    public List<String> selection() {
        List<String> names = new ArrayList<>(direction.topics());
        direction.started().forEach(goal -> names.add(goal.topic()));
        return patterns.isEmpty() || names.stream().allMatch(patterns::matches)
                ? patterns.texts()
                : Commands.only(names);
    }

    private String next() {
        return "keep the applications on " + active()
                + ". To move them back once replication has caught up, run `mirrorctl --cluster " + returned()
                + " plan switchover " + reverse.name() + Commands.topics(selection()) + "`";
    }

    /** Returns the report of a failback that changes nothing. */
    public ChangeReport preview(Consent consent) {
        requireStandby(consent);
        List<String> notes = notes();
        List<String> leftOut = direction.leftOut().stream()
                .map(topic -> "would leave out " + topic.topic() + ": " + topic.reason() + "; " + topic.remedy())
                .toList();
        notes.addAll(leftOut);
        if (!consumersInTheWay().isEmpty()) {
            notes.add("would wait up to --timeout for the members of these groups to leave " + returned() + ": "
                    + Texts.some(consumersInTheWay()) + ". Members from before the outage expire one session timeout"
                    + " (45 s by default) after " + returned() + " has returned");
        }
        missing(consent).ifPresent(notes::add);
        ChangeReport report = new ChangeReport(
                        "failback", reverse.name(), ChangeReport.Phase.DRY_RUN, steps(), List.of(), notes, details())
                .abridging(leftOut, "such topic")
                .named(mirror)
                .withNext(next());
        Map<String, String> summary = tails(SUMMARY_PARTITIONS);
        ChangeReport summarized = report.folding(
                tails(MOST_PARTITIONS).keySet().stream()
                        .filter(key -> key.equals(OTHERS) || !summary.containsKey(key))
                        .toList(),
                OTHERS + ": " + summary.get(OTHERS));
        return missing(consent)
                .map(advice -> summarized.withRemedy(advice, advice))
                .orElse(summarized);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        notes.add("mirror " + reverse.name() + " is on " + returned() + ": pass --cluster " + returned()
                + " to the commands that name it");
        notes.addAll(direction.notes());
        notes.addAll(reverse.notes());
        notes.addAll(older.notes());

        return notes;
    }
}
