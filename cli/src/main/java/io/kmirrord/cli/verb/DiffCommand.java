// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.plan.DiffPlan;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.DiffReport;
import io.kmirrord.statemachine.codec.DiffCodec;
import io.kmirrord.statemachine.diff.Subject;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import java.util.EnumSet;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "diff",
        description = {
            "Shows what is on one side only or differs: topics of the mirror, their configs, offsets of groups in them, client"
                    + " quotas, and names and mechanisms of SCRAM users.",
            "The mirror's coordinator reads both sides; nothing is changed. The exit code is 10 where there are"
                    + " differences, 7 where something could not be read, and 0 where all that differs is intended."
        })
final class DiffCommand extends MirrorVerb {
    private static final String VERB = "diff";

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--only",
            paramLabel = "SUBJECT",
            split = ",",
            description =
                    "What to compare: topics, configs, groups, acls, quotas, users; comma-separated, default all.")
    private List<Subject> only = List.of(Subject.values());

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the answer, such as 30s, 5m; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Override
    int run() {
        var stamp = context().stamp();
        var wait = Durations.parse(timeout);
        var subjects = List.copyOf(EnumSet.copyOf(only));
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            var plan = new DiffPlan(mirror, patterns, subjects, daemonsNowMs(destination) + wait.toMillis());
            var decision = destination.readToEnd(view -> plan.decide(view, stamp));
            destination.write(decision.records());
            var waiter = new Waiter(destination, context().clock(), wait, true, this::note, "nothing was changed");
            var outcome = new CoordinatorAnswer(this, VERB, message -> List.of(), wait)
                    .await(destination, waiter, decision.request(), plan.expiresMs());
            // As large as a record may be, and of no use to anybody else.
            destination.write(List.of(new StateRecord(
                    new RecordKey.RequestOutcome(mirror, decision.request().requestId()), null)));
            if (!outcome.done()) {
                throw refusal(outcome);
            }
            return print(DiffReport.of(mirror, new DiffCodec().decode(outcome.details())));
        }
    }

    private CliException refusal(RecordValue.Outcome outcome) {
        return switch (outcome.details().getOrDefault("code", "")) {
            case "UNREACHABLE" -> CliError.SOURCE_UNREACHABLE.with(mirror, outcome.message());
            case "DENIED" -> CliError.SOURCE_DENIED.with(mirror, outcome.message());
            default -> CliError.REFUSED_BY_DAEMON.with(VERB, mirror, outcome.message(), "");
        };
    }
}
