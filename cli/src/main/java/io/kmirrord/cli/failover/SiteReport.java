// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.view.RecoveryPoint;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Output of a failover of several mirrors, or of its plan. Immutable.
 *
 * @param source the value of {@code --source}; null if the mirrors were named
 * @param preview whether nothing was changed
 * @param consistent whether {@code --consistent} was given
 * @param mirrors worst first
 * @param unreadableStatePartitions partitions of the state topic without a leader, which can have further mirrors of the source
 */
public record SiteReport(
        String verb,
        @Nullable String source,
        String destinationClusterId,
        boolean preview,
        boolean drill,
        boolean consistent,
        List<Member> mirrors,
        List<Integer> unreadableStatePartitions)
        implements Report {
    public SiteReport {
        mirrors = mirrors.stream()
                .sorted(Comparator.comparing((Member one) -> one.error() == null)
                        .thenComparing(one ->
                                one.exitCode() == ExitCode.OK && one.blocked().isEmpty())
                        .thenComparing(one -> one.endDrill() == null)
                        .thenComparingInt(Member::worstConsequence)
                        .thenComparingLong(one -> -one.lostOffsets().orElse(Long.MAX_VALUE))
                        .thenComparing(Member::mirror))
                .toList();
    }

    /**
     * The part of one mirror.
     *
     * @param consistent whether it uses a consistent failover
     * @param result the document of the command for this mirror alone; null after an error
     * @param endDrill the command that ends its drill; null if it is in none
     * @param failback the command that plans its failback; null unless topics were failed over
     */
    public record Member(
            String mirror,
            @Nullable String sourceClusterId,
            boolean consistent,
            int exitCode,
            @Nullable Report result,
            ErrorReport.@Nullable Body error,
            @Nullable String endDrill,
            @Nullable String failback) {
        Optional<Figure> loss() {
            if (result instanceof ChangeReport change) {
                return Optional.ofNullable(change.loss());
            }
            if (result instanceof PlanReport plan) {
                return Optional.of(plan.loss());
            }
            return result instanceof RecoveryPointReport point ? Optional.of(point.loss()) : Optional.empty();
        }

        Optional<Long> lostOffsets() {
            return loss().map(Figure::offsets);
        }

        Optional<RecoveryPoint> point() {
            if (result instanceof ChangeReport change) {
                return Optional.ofNullable(change.recoveryPoint());
            }
            return result instanceof RecoveryPointReport point
                    ? Optional.ofNullable(point.recoveryPoint())
                    : Optional.empty();
        }

        List<MoveFinding> findings() {
            if (result instanceof ChangeReport change) {
                return change.findings();
            }
            if (result instanceof PlanReport plan) {
                return plan.findings();
            }
            return result instanceof RecoveryPointReport point ? point.findings() : List.of();
        }

        List<ChangeReport.Expiry> expiries() {
            return result instanceof ChangeReport change ? change.expiries() : List.of();
        }

        /** Returns the notes of its summary, without the deadlines. */
        List<String> notes() {
            if (result instanceof ChangeReport change) {
                Set<String> omitted = new HashSet<>(change.layout().folded().keySet());
                expiries().forEach(expiry -> omitted.addAll(expiry.notes()));
                return change.notes().stream()
                        .filter(Predicate.not(omitted::contains))
                        .toList();
            }
            List<String> warnings = result instanceof PlanReport plan
                    ? plan.notes()
                    : result instanceof RecoveryPointReport point ? point.warnings() : List.of();
            return warnings.stream().map(text -> "warning: " + text).toList();
        }

        Map<String, List<String>> blocked() {
            return result instanceof PlanReport plan ? plan.blocked() : Map.of();
        }

        private int worstConsequence() {
            return findings().stream()
                    .mapToInt(one ->
                            List.of(Consequence.values()).indexOf(one.rule().consequence()))
                    .min()
                    .orElse(Integer.MAX_VALUE);
        }
    }

    /** Returns the code that all mirrors share, or else PARTIAL. A preview has the code of its worst mirror. */
    @Override
    public int exitCode() {
        int worst = mirrors.stream()
                .mapToInt(Member::exitCode)
                .filter(code -> code != ExitCode.OK)
                .findFirst()
                .orElse(ExitCode.OK);
        return unreadableStatePartitions.isEmpty()
                        && (preview || mirrors.stream().allMatch(one -> one.exitCode() == worst))
                ? worst
                : ExitCode.PARTIAL;
    }

    @Override
    public String print() {
        return print(false);
    }

    @Override
    public String print(boolean all) {
        return new SiteText(this, all).print(true);
    }

    /** Returns the text of a preview for the prompt, which is itself the next step. */
    public String prompt(boolean all) {
        return new SiteText(this, all).print(false);
    }
}
