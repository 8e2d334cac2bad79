// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.io.CliError;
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
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.statetopic.TopicPatterns;

/** A request to preview, carry out or abort a switchover. */
public record Switchover(
        ChangeMode mode,
        TopicPatterns topics,
        SwitchoverRequest choices,
        boolean preview,
        boolean prepare,
        boolean abort,
        boolean force)
        implements Request<Report> {
    private static final Syntax<Switchover> SHARED = Syntax.of(
            given -> of(given, true),
            Parameter.of(
                    Field.PEER,
                    "NAME",
                    "The named cluster that is the mirror's source; default the one with the name of its source profile, or else with its id."),
            Parameter.of(
                    Field.SOURCE,
                    "PROFILE",
                    "For a new reverse mirror, the source profile of --cluster on the hosts of --peer; default the cluster's name."),
            Parameter.of(
                    Field.MOVE_LISTENER,
                    "NAME",
                    "Make the clients on this listener of the source bootstrap again. Repoint their bootstrap name first. Can be repeated."),
            Parameter.of(
                    Field.MOVE_PRINCIPAL,
                    "PRINCIPAL",
                    "The same for the clients of a principal, such as User:orders. Can be repeated."),
            Parameter.flag(
                    Field.CONFIRM_CONSUMERS,
                    "Proceed although a group keeps its own offsets on the destination, because it has members or is ahead there."),
            Parameter.ACCEPT,
            Parameter.TOPICS,
            Parameter.ALL);

    public static final Syntax<Switchover> PLAN = SHARED.extend(
            SHARED.reader(),
            Parameter.flag(
                            Field.PREPARE,
                            "Create the state topics on the source if its daemons have not done so, and propose no switchover.")
                    .commandLineOnly());

    public static final Syntax<Switchover> SYNTAX = SHARED.extend(
            given -> of(given, given.has(Field.DRY_RUN)),
            Parameter.flag(Field.ABORT, "Reopen the source of a switchover that has not opened the destination."),
            Parameter.flag(
                    Field.FORCE,
                    "With --abort, also reopen a source whose switchover is committed. Only if the destination is lost, or was never opened and no switchover command is running."),
            Parameter.NO_WAIT.hidden(),
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.YES);

    private static Switchover of(Arguments given, boolean preview) {
        given.reject(SwitchoverRun.VERB, Field.NO_WAIT);
        if (given.has(Field.FORCE) && !given.has(Field.ABORT)) {
            throw given.requires(
                    Field.FORCE,
                    Field.ABORT,
                    CliError.CONTRADICTION.withRemedy("add --abort, or remove --force", SwitchoverRun.VERB, "--force"));
        }
        given.requireNotBoth(Field.ABORT, Field.TOPICS);
        SwitchoverRequest choices = new SwitchoverRequest(
                given.text(Field.PEER),
                given.text(Field.SOURCE),
                given.list(Field.MOVE_LISTENER),
                given.list(Field.MOVE_PRINCIPAL),
                given.has(Field.CONFIRM_CONSUMERS),
                given.accepted());
        return new Switchover(
                given.mode(),
                given.patterns(Field.TOPICS),
                choices,
                preview,
                given.has(Field.PREPARE),
                given.has(Field.ABORT),
                given.has(Field.FORCE));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        try (ClusterPair pair = new ClusterPair(call, choices.peer())) {
            if (abort) {
                return new SwitchoverAbort(call, pair, mode, consent).run(force);
            }
            SwitchoverRun run = new SwitchoverRun(call, pair, choices, topics, mode);
            return preview ? run.preview(prepare) : run.carryOut(consent);
        }
    }
}
