// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.cluster.DestinationTopic;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.VerifyRequestPlan;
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
            "Proves that copies are equal to their source, byte for byte, on every in-sync replica, while data flow.",
            "Each daemon compares the partitions that its broker leads, up to where they end when it begins. Nothing is"
                    + " changed. The exit code is 0 if all is equal, 10 where there are differences, 7 where something"
                    + " could not be compared, and 6 if it is not done in time."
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
                    "How long to wait for the end, such as 30s, 5m; default ${DEFAULT-VALUE}. It goes on after that.")
    private String timeout = "10m";

    @Option(names = "--no-wait", description = "Return once it is requested.")
    private boolean noWait;

    @Option(names = "--status", description = "Show the newest results, and begin nothing.")
    private boolean status;

    @Option(names = "--stop", description = "End what was requested; results stay.")
    private boolean stop;

    private Optional<Long> rate = Optional.empty();

    @Option(
            names = "--rate",
            paramLabel = "BYTES",
            description = "How much each daemon may read from the source in a second; default the mirror's"
                    + " verify.bytes.per.second.")
    void rate(long bytes) {
        if (bytes < LEAST_RATE || bytes > MOST_RATE) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--rate " + bytes + "; accepted: " + LEAST_RATE + " to " + MOST_RATE + " bytes in a second");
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
                        mirror, seen.partitions(patterns, seen::requestedMs, here, heartbeats(destination))));
            }
            var plan = new VerifyRequestPlan(mirror, patterns, rate, daemonsNowMs(destination));
            var request =
                    destination.readToEnd(view -> plan.decide(view, context().stamp()));
            destination.write(List.of(request));
            if (noWait) {
                return say("requested; mirrorctl verify " + mirror + " --status shows how far it is");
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
        return say(requests.isEmpty() ? "nothing was requested" : "ended; results up to now stay");
    }

    private int say(String sentence) {
        print(new Said(mirror, sentence), () -> "verify " + mirror + ": " + sentence);
        return ExitCode.OK;
    }

    /** Document of a verb that has nothing to list. */
    record Said(String mirror, String message) {}

    private List<VerifiedPartition> await(Destination destination, VerifyRequestPlan plan, Duration wait) {
        var waiter = new Waiter(
                destination,
                context().clock(),
                wait,
                true,
                this::note,
                "it goes on without this command; mirrorctl verify " + mirror + " --status shows how far it is");
        var here = here(destination, destination.read(this::read));
        var reported = new long[] {-1};
        return waiter.until(
                () -> {
                    var partitions = destination
                            .read(this::read)
                            .partitions(plan.patterns(), topic -> plan.atMs(), here, heartbeats(destination));
                    var done = partitions.stream()
                            .filter(VerifiedPartition::isOver)
                            .count();
                    if (done != reported[0]) {
                        reported[0] = done;
                        note("verify " + mirror + ": " + done + " of " + partitions.size() + " partitions compared");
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
