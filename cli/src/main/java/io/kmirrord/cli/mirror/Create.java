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

/** A request to define a mirror. */
public record Create(ChangeMode mode, CreatePlan plan, boolean check) implements Request<Report> {

    public static final Syntax<Create> SYNTAX = Syntax.of(
            Create::of,
            Parameter.of(
                    Field.SOURCE,
                    "PROFILE",
                    "Name of the source profile, a file on the host of every daemon. If the daemons set"
                            + " sources.unlisted.allowed=true, also HOST:PORT[,HOST:PORT] of a PLAINTEXT source."),
            Parameter.of(Field.SET, "KEY=VALUE", "A mirror setting. Overrides --config."),
            Parameter.of(
                    Field.TOPICS,
                    "PATTERN",
                    "Topics that start replicates by default: comma-separated names or RE2 patterns that match the whole name."),
            Parameter.of(Field.EXCLUDE, "PATTERN", "Topics that are never replicated, in the format of --topics."),
            Parameter.flag(
                    Field.CHECK,
                    "Test connectivity and permissions on the source from every daemon, test what start needs on the destination, and create the mirror only if all"
                            + " checks pass. With --dry-run, only run the checks."),
            Parameter.NO_WAIT,
            Parameter.TIMEOUT,
            Parameter.DRY_RUN);

    private static Create of(Arguments given) {
        return new Create(
                given.mode(),
                new CreatePlan(
                        given.mirror(),
                        CreatePlan.withSource(given.settings(), given.text(Field.SOURCE)),
                        given.includes(Field.TOPICS),
                        given.patterns(Field.EXCLUDE)),
                given.has(Field.CHECK));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new MirrorChanges(call, mode).create(plan, check);
    }
}
