// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.mirror.VerifyRun;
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

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long to wait for completion, such as 30s or 5m; default ${DEFAULT-VALUE}. Verification continues after the timeout.")
    private String timeout = VerifyRun.DEFAULT_TIMEOUT;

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
        VerifyRun.rateProblem(bytes).ifPresent(problem -> {
            throw new ParameterException(spec.commandLine(), "--rate " + problem);
        });
        rate = Optional.of(bytes);
    }

    @Override
    int run() {
        if (status && stop) {
            throw CliError.CONTRADICTION.with("--status", "--stop");
        }
        var wait = Durations.parse(timeout);
        VerifyRun run = new VerifyRun(invocation(), topics.patterns(), rate);
        try (var destination = open(false)) {
            if (stop) {
                return say(run.stop(destination));
            }
            if (status) {
                return print(run.status(destination));
            }
            if (noWait) {
                run.request(destination);
                return say("requested; run `mirrorctl verify " + mirror + " --status` to see the progress");
            }
            return print(run.carryOut(destination, wait));
        }
    }

    private int say(String sentence) {
        print(new Said(mirror, sentence), () -> "verify " + mirror + ": " + sentence);
        return ExitCode.OK;
    }

    /** Document of a verb that has nothing to list. */
    record Said(String mirror, String message) {}
}
