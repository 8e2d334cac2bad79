// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.command.TopicOptions;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.model.codec.DiffCodec;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "diff",
        description = {
            "Compares the metadata of the source and the destination.",
            "Covers the topics of the mirror, their configs and consumer group offsets, ACLs, client quotas, and the names and mechanisms of SCRAM users. The mirror's coordinator reads both clusters; nothing is changed.",
            "The exit code is 0 if there are no differences or only intended ones, 10 if there are others, and 7 if something could not be read."
        })
public final class DiffCommand extends MirrorVerb {
    private static final String VERB = "diff";

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--only",
            paramLabel = "SUBJECT",
            split = ",",
            description =
                    "Comma-separated subjects to compare: topics, configs, groups, acls, quotas, users; default all.")
    private List<Subject> only = List.of(Subject.values());

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the result, such as 30s or 5m; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Override
    protected int run() {
        var stamp = context().stamp();
        var wait = Durations.parse(timeout);
        var subjects = EnumSet.copyOf(only).stream().map(Subject::toString).toList();
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            Requests requests = new Requests(invocation(), destination, mirror, wait);
            long expiresMs = requests.expiresMs();
            var _ = destination.readToEnd(view -> MirrorSnapshot.definition(view, mirror));
            RecordKey.Request key = requests.send(
                    stamp.operationId(), new DaemonRequest.DiffRequest(patterns.texts(), subjects, expiresMs));
            var outcome = requests.require(
                    VERB,
                    invocation().waiter(destination, wait, "nothing was changed"),
                    key,
                    expiresMs,
                    message -> List.of());
            // The outcome can be as large as the record size limit, and no other client needs it.
            requests.remove(List.of(new RecordKey.RequestOutcome(mirror, key.requestId())));
            if (!outcome.done()) {
                throw refusal(outcome);
            }
            DiffReport report = DiffReport.of(mirror, new DiffCodec().decode(outcome.details()));
            print(report, () -> report.withAdvice(this::addressed).print());
            return report.exitCode();
        }
    }

    private CliException refusal(RecordValue.Outcome outcome) {
        return switch (Objects.toString(Rejection.of(outcome.details()).code(), "")) {
            case "UNREACHABLE" -> CliError.SOURCE_UNREACHABLE.with(mirror, outcome.message());
            case "DENIED" -> CliError.SOURCE_DENIED.with(mirror, outcome.message());
            default -> CliError.REFUSED_BY_DAEMON.with(VERB, mirror, outcome.message(), "");
        };
    }
}
