// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.mirror.ConfigEditPlan;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.cli.mirror.PatternEdit;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a mirror with its definition, using the same changes as {@code create} and {@code config}. No topic is started, stopped or
 * truncated, so a repeated run cannot undo a failover. Immutable.
 */
public record ApplyPlan(MirrorDefinition wanted) {

    /**
     * Computes the plan.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETTINGS if the file's settings conflict with the mirror's existing ones
     */
    public Plan decide(StateView view, Stamp stamp) {
        Plan plan = ofDefinition(view, stamp);
        String mirror = wanted.mirror();
        RpoPolicy present = RpoPolicy.of(view, mirror);
        RpoPolicy policy = wanted.rpo();
        if (policy == null || policy.equals(present)) {
            return plan;
        }
        RpoPolicies.requireSize(mirror, present, policy);
        boolean alone = plan.steps().isEmpty();
        if (alone) {
            StateQuota.of(view, mirror, stamp.nowMs()).require();
        }
        return new Plan(
                append(
                        plan.steps(),
                        "set the RPO policy: " + RpoPolicies.text(present) + " -> " + RpoPolicies.text(policy)),
                append(
                        alone ? List.of(stamp.operation(mirror, "config", List.of())) : plan.records(),
                        policy.record(mirror)),
                plan.goals(),
                append(
                        alone ? List.of() : plan.notes(),
                        "the source's limits are unchanged: `mirrorctl rpo set " + mirror
                                + "` enforces the policy, and `mirrorctl rpo release " + mirror + "` ends limits"));
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    private Plan ofDefinition(StateView view, Stamp stamp) {
        var mirror = wanted.mirror();
        return view.mirror(mirror)
                .map(present -> changes(present).decide(view, stamp))
                .orElseGet(() -> new CreatePlan(
                                mirror,
                                wanted.config(Map.of()),
                                Patterns.parse(orNone(wanted.topics())),
                                Patterns.parse(orNone(wanted.exclude())))
                        .decideWithinLimits(view, stamp));
    }

    private ConfigEditPlan changes(RecordValue.Mirror present) {
        var config = wanted.config(present.config());
        return new ConfigEditPlan(
                wanted.mirror(),
                config,
                present.config().keySet().stream()
                        .filter(key -> !config.containsKey(key))
                        .sorted()
                        .toList(),
                edit(MirrorsFile.TOPICS, present.includes(), wanted.topics()),
                edit(MirrorsFile.EXCLUDE, present.excludes(), wanted.exclude()));
    }

    /** The order of patterns is irrelevant. */
    private static PatternEdit edit(String list, List<String> present, @Nullable List<String> texts) {
        var kept = Objects.requireNonNullElse(texts, present);
        return new PatternEdit(
                list,
                Patterns.parse(
                        kept.stream().filter(text -> !present.contains(text)).toList()),
                present.stream().filter(text -> !kept.contains(text)).toList());
    }

    private static List<String> orNone(@Nullable List<String> texts) {
        return Objects.requireNonNullElse(texts, List.of());
    }
}
