// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.request.LazyState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "lag",
        description = {
            "Shows the replication lag in records, bytes and time.",
            "Bytes are estimated from the mean size of recently replicated records. Rates and the trend cover the last few minutes."
        })
public final class LagCommand extends MirrorRequestVerb<Lag> {
    /** Never counted down, so waiting for it only pauses. */
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    @Option(
            names = {"-w", "--watch"},
            paramLabel = "DURATION",
            arity = "0..1",
            fallbackValue = "5s",
            description = "Refresh every DURATION (default 5s) until interrupted with Ctrl-C.")
    private Optional<String> watch = Optional.empty();

    public LagCommand() {
        super(Lag.SYNTAX);
    }

    @Override
    protected Destination openState() {
        return openReadable(namedMirror());
    }

    @Override
    protected int run(Lag request, LazyState state) {
        Optional<Duration> pause = watch.map(Durations::parse);
        do {
            print(request.run(invocation(), state, consent()));
        } while (pause.isPresent() && again(pause.get()));
        noteWarnings(state);
        return ExitCode.OK;
    }

    private static boolean again(Duration pause) {
        try {
            return !NEVER.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
