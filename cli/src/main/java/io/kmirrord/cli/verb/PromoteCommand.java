// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.DesiredStatePlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.PromotePlan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.view.RecordKey;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Stops once the destination has everything (hazards.md#early-promotion). */
@Command(
        name = "promote",
        description = {
            "Waits for zero lag, then makes the topics writable.",
            "Use it for a planned switchover. Consumer group offsets are synced a final time before replication stops.",
            "Stop the producers on the source first. If the lag is not zero when --timeout expires, the command reports"
                    + " the active producers, replication continues, and the exit code is 8.",
            "The stop that follows has its own --timeout. On a terminal, prompts for confirmation unless --yes is given."
        })
final class PromoteCommand extends MirrorVerb {
    private static final String GOES_ON = "no topic was stopped, and replication continues";

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        var timeout = change.timeout();
        if (!change.waits()) {
            throw CliError.CONTRADICTION.with("promote", "--no-wait");
        }
        var stamp = context().stamp();
        var stop = new DesiredStatePlan(DesiredStateVerb.PROMOTE, mirror, topics.patterns());
        var carried = new Change(this, change, DesiredStateVerb.PROMOTE.toString(), mirror, stamp);
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            var names = destination
                    .readToEnd(view -> new PromotePlan(mirror, patterns, 0).decide(view, stamp))
                    .topics();
            if (!names.isEmpty() && !change.dryRun()) {
                agreement.ask(
                        this,
                        DesiredStateVerb.PROMOTE.toString(),
                        destination,
                        "waits until the replication lag is zero, then stops replication and makes these topics writable on the"
                                + " destination: "
                                + Texts.some(names));
                // The answer may have taken long: the time of the daemons begins now.
                var promote = new PromotePlan(mirror, patterns, daemonsNowMs(destination) + timeout.toMillis());
                var decision = destination.readToEnd(view -> promote.decide(view, stamp));
                destination.write(decision.records());
                if (decision.request().isPresent()) {
                    level(destination, carried, decision.request().get(), promote.expiresMs());
                }
                names = decision.topics();
            }
            var compared = Set.copyOf(names);
            var stopped = stamp.at(context().clock().millis());
            var exitCode = carried.run(destination, view -> stop.decide(view, stopped, compared));
            var others = destination
                    .read(view -> new PromotePlan(mirror, patterns, 0).decide(view, stamp))
                    .topics();
            return exitCode == ExitCode.OK && !change.dryRun() && !compared.containsAll(others)
                    ? ExitCode.PARTIAL
                    : exitCode;
        }
    }

    /** Returns when the destination has everything. */
    private void level(Destination destination, Change carried, RecordKey.Request request, long expiresMs) {
        var answer = new CoordinatorAnswer(
                this,
                DesiredStateVerb.PROMOTE.toString(),
                message -> List.of(carried.notDone(message)),
                change.timeout());
        var outcome = answer.await(destination, carried.waiter(destination, GOES_ON), request, expiresMs);
        if (outcome.done()) {
            note("promote " + mirror + ": " + outcome.message());
            var skipped = outcome.details().getOrDefault("skipped", "");
            if (!skipped.isEmpty()) {
                note("promote " + mirror + ": group offsets skipped: " + skipped);
            }
            return;
        }
        var failure = "LAG".equals(outcome.details().get("code"))
                ? CliError.LAGGING.withRemedy(
                        "stop the producers on the source, then retry. To accept the loss of unreplicated records instead, run"
                                + " `mirrorctl failover " + mirror
                                + "`",
                        mirror,
                        outcome.message())
                : CliError.REFUSED_BY_DAEMON.with("promote", mirror, outcome.message(), "");
        throw carried.rejected(destination, failure, outcome.message());
    }
}
