// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.plan.VerifyRequestPlan;
import io.kmirrord.cli.progress.ProgressLines;
import io.kmirrord.cli.progress.Verifications;
import io.kmirrord.cli.progress.VerifiedPartition;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.VerifyReport;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

@Command(
        name = "verify",
        description = {
            "Compares mirror partitions with the source, byte for byte.",
            "Every in-sync replica is compared while replication continues. Each daemon compares the partitions that its broker leads, up to their end offsets at the start of the comparison. Nothing is changed.",
            "The exit code is 0 if everything is equal, 10 if there are differences, 7 if something could not be compared, and 6 on timeout."
        })
final class VerifyCommand extends MirrorVerb {
    private static final long LEAST_RATE = 1_000;
    private static final long MOST_RATE = 1L << 40;

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long to wait for completion, such as 30s or 5m; default ${DEFAULT-VALUE}. Verification continues after the timeout.")
    private String timeout = "10m";

    @Option(names = "--no-wait", description = "Return as soon as the request is written.")
    private boolean noWait;

    @Option(names = "--status", description = "Show the latest results without starting a verification.")
    private boolean status;

    @Option(names = "--stop", description = "Cancel the requested verifications and keep their results.")
    private boolean stop;

    private Optional<Long> rate = Optional.empty();

    @Option(
            names = "--rate",
            paramLabel = "BYTES",
            description =
                    "Maximum bytes per second that each daemon reads from the source; default the mirror's verify.bytes.per.second.")
    void rate(long bytes) {
        if (bytes < LEAST_RATE || bytes > MOST_RATE) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--rate " + bytes + " is out of range; accepted: " + LEAST_RATE + " to " + MOST_RATE
                            + " bytes per second");
        }
        rate = Optional.of(bytes);
    }

    @Override
    int run() {
        if (status && stop) {
            throw CliError.CONTRADICTION.with("--status", "--stop");
        }
        var wait = Durations.parse(timeout);
        var patterns = topics.patterns();
        try (var destination = open(false)) {
            if (stop) {
                return stop(destination);
            }
            if (status) {
                var seen = destination.readToEnd(this::read);
                var here = here(destination, seen);
                return print(VerifyReport.of(
                        mirror,
                        seen.partitions(
                                patterns, seen::requestedMs, here, invocation().heartbeats(destination))));
            }
            var plan =
                    new VerifyRequestPlan(mirror, patterns, rate, invocation().daemonsNowMs(destination));
            var request =
                    destination.readToEnd(view -> plan.decide(view, context().stamp()));
            destination.write(List.of(request));
            if (noWait) {
                return say("requested; run `mirrorctl verify " + mirror + " --status` to see the progress");
            }
            var partitions = await(destination, plan, wait);
            if (partitions.stream().allMatch(VerifiedPartition::isOver)) {
                destination.write(List.of(new StateRecord(request.key(), null)));
            }
            return print(VerifyReport.of(mirror, partitions));
        }
    }

    private int stop(Destination destination) {
        var nowMs = context().clock().millis();
        var requests = destination.readToEnd(view -> VerifyRequestPlan.withdrawn(view, mirror, nowMs));
        destination.write(requests);
        return say(requests.isEmpty() ? "no verification is pending" : "cancelled; the results so far are kept");
    }

    private int say(String sentence) {
        print(new Said(mirror, sentence), () -> "verify " + mirror + ": " + sentence);
        return ExitCode.OK;
    }

    /** Document of a verb that has nothing to list. */
    record Said(String mirror, String message) {}

    private List<VerifiedPartition> await(Destination destination, VerifyRequestPlan plan, Duration wait) {
        ProgressLines progress = invocation().progress("verify " + mirror + ": ");
        var waiter = new Waiter(
                destination,
                context().clock(),
                wait,
                true,
                progress,
                "verification continues in the background; run `mirrorctl verify " + mirror
                        + " --status` to see its progress");
        var here = here(destination, destination.read(this::read));
        return waiter.until(
                () -> {
                    var partitions = destination
                            .read(this::read)
                            .partitions(
                                    plan.patterns(),
                                    topic -> plan.atMs(),
                                    here,
                                    invocation().heartbeats(destination));
                    var done = partitions.stream()
                            .filter(VerifiedPartition::isOver)
                            .count();
                    if (done < partitions.size()) {
                        progress.update(done + " of " + Plural.of(partitions.size(), "partition") + " compared");
                    }
                    return partitions;
                },
                partitions -> partitions.stream().allMatch(VerifiedPartition::isOver));
    }

    private Verifications read(StateView view) {
        return Verifications.of(view, mirror, context().clock().millis());
    }

    private static Map<String, DestinationTopic> here(Destination destination, Verifications seen) {
        return destination.topics(seen.facts().topics().keySet());
    }
}
