// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.plan.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A failback, and the confirmations that it needs. Immutable.
 *
 * @param mirror as the operator named it
 */
public record FailbackPlan(String mirror, Direction direction, ReverseMirror reverse, Divergence divergence) {

    private static final int MOST_PARTITIONS = 100;

    /**
     * The operator's confirmations.
     *
     * @param loss the value of {@code --confirm-loss}
     * @param active the value of {@code --active}
     */
    public record Consent(long loss, Optional<String> active) {}

    private String active() {
        return direction.active().name();
    }

    private String returned() {
        return direction.returned().name();
    }

    /**
     * Rejects a failback into the cluster that the applications use. No confirmation overrides this.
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
        if (!divergence.recent().isEmpty() && !divergence.activeIsWritten()) {
            throw CliError.NO_FAILBACK.withRemedy(
                    remedy,
                    mirror,
                    returned() + " appears to be the active cluster: since the failover, clients have written to it ("
                            + Texts.some(divergence.recent()) + "), and no write was found on " + active());
        }
    }

    /**
     * Returns what the operator still has to confirm, as advice; empty if nothing is missing. The number must match exactly,
     * so that a cluster whose producers are running is not truncated with a number from an earlier plan.
     */
    public Optional<String> missing(Consent consent) {
        List<String> flags = new ArrayList<>();
        boolean bothWritten = !divergence.recent().isEmpty() && consent.active().isEmpty();
        if (bothWritten) {
            flags.add("--active " + active());
        }
        if (divergence.offsets() > 0 && consent.loss() != divergence.offsets()) {
            flags.add("--confirm-loss " + divergence.offsets());
        }
        String condition = bothWritten
                ? "both clusters were written after the failover. Stop the producers on " + returned()
                        + ". Only if the applications use " + active() + ", and the failover was not a drill, "
                : "if the applications use " + active() + ", ";
        return flags.isEmpty()
                ? Optional.empty()
                : Optional.of(condition + "run failback with " + String.join(" ", flags));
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
            tails().forEach((key, text) -> lines.append(System.lineSeparator() + "  " + key + ": " + text));
            throw CliError.FAILBACK_UNCONFIRMED.withRemedy(missing.get(), mirror, truncation(), lines);
        }
    }

    /** Returns the steps, each as a verb phrase; none if an earlier run has started every topic. */
    public List<String> steps() {
        List<String> steps = new ArrayList<>();
        reverse.create().ifPresent(create -> steps.add("create mirror " + create.mirror() + " on " + returned()));
        if (!direction.topics().isEmpty()) {
            steps.add("make these topics read-only on " + returned() + ": " + Texts.some(direction.topics()));
            if (divergence.offsets() > 0) {
                steps.add(truncation());
            }
            steps.add(
                    "replicate " + Texts.some(reverse.includes().texts()) + " from " + active() + " to " + returned());
        }
        return steps;
    }

    private String truncation() {
        return "salvage and truncate " + Plural.of(divergence.offsets(), "record") + " on " + returned() + " that "
                + active() + " lacks";
    }

    /** Returns the clusters' roles, for a report. */
    public Map<String, String> roles() {
        return Map.of("active cluster", active(), "returned cluster", returned());
    }

    /** Returns the roles and the records to truncate, for a preview. */
    public Map<String, String> details() {
        Map<String, String> details = tails();
        details.putAll(roles());
        details.put("records to truncate", Long.toString(divergence.offsets()));
        return details;
    }

    private Map<String, String> tails() {
        Map<String, String> tails = new TreeMap<>();
        divergence.tails().stream()
                .limit(MOST_PARTITIONS)
                .forEach(tail -> tails.put(
                        "truncate " + tail.partition(),
                        "offsets " + tail.from() + " to " + (tail.end() - 1)
                                + (tail.recent() ? ", written after the failover" : "")));
        int others = divergence.tails().size() - MOST_PARTITIONS;
        if (others > 0) {
            tails.put("truncate also", Plural.of(others, "other partition"));
        }
        return tails;
    }

    /** Returns what the operator should know about the result. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        notes.add("mirror " + reverse.name() + " is on " + returned() + ": pass --cluster " + returned()
                + " to the commands that name it");
        Optional.ofNullable(direction.deletedNote()).ifPresent(notes::add);
        return notes;
    }
}
