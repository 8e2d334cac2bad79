// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;

/** A request to change a mirror's definition, or to show it if the plan is empty. */
public record Configure(ChangeMode mode, ConfigEditPlan plan) implements Request<Report> {

    public static final Syntax<Configure> SYNTAX = Syntax.of(
            Configure::of,
            Parameter.of(Field.SET, "KEY=VALUE", "Set a mirror setting. Can be repeated."),
            Parameter.of(Field.UNSET, "KEY", "Reset a setting to its default. Can be repeated."),
            Parameter.of(
                    Field.ADD_TOPICS,
                    "PATTERN",
                    "Add comma-separated topic names or RE2 patterns (matching the whole name) to those that start uses by default."),
            Parameter.of(
                    Field.REMOVE_TOPICS,
                    "PATTERN",
                    "Remove topic patterns, spelled as config shows them. Started topics are not affected."),
            Parameter.of(
                    Field.ADD_EXCLUDE,
                    "PATTERN",
                    "Exclude topic names or RE2 patterns from future starts. Started topics are not affected."),
            Parameter.of(Field.REMOVE_EXCLUDE, "PATTERN", "Remove exclude patterns, spelled as config shows them."),
            Parameter.NO_WAIT,
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.flag(Field.ALL, "Show the effective value of every setting, including defaults.")
                    .commandLineOnly());

    private static Configure of(Arguments given) {
        return new Configure(
                given.mode(),
                new ConfigEditPlan(
                        given.mirror(),
                        given.settings(),
                        given.list(Field.UNSET),
                        new PatternEdit("topics", given.includes(Field.ADD_TOPICS), given.list(Field.REMOVE_TOPICS)),
                        new PatternEdit(
                                "exclude", given.patterns(Field.ADD_EXCLUDE), given.list(Field.REMOVE_EXCLUDE))));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new MirrorChanges(call, mode).configure(state.get(), plan);
    }
}
