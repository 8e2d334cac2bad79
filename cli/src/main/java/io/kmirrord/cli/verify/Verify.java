// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.Optional;

/** A request to start, read or cancel a verification. The rate is in bytes per second. */
public record Verify(
        Duration timeout, TopicPatterns topics, Optional<Long> rate, boolean waits, boolean status, boolean stop)
        implements Request<Report> {
    /** The admin API reads the results with a GET of its own. */
    public static final Syntax<Verify> STATUS = Syntax.of(given -> of(given, true), Parameter.TOPICS);

    public static final Syntax<Verify> SYNTAX = STATUS.extend(
            given -> of(given, given.has(Field.STATUS)),
            Parameter.of(
                    Field.TIMEOUT,
                    "DURATION",
                    "How long to wait for completion, such as 30s or 5m; default " + VerifyRun.DEFAULT_TIMEOUT
                            + ". Verification continues after the timeout."),
            Parameter.flag(Field.NO_WAIT, "Return as soon as the request is written.")
                    .commandLineOnly(),
            Parameter.flag(Field.STATUS, "Show the latest results without starting a verification.")
                    .commandLineOnly(),
            Parameter.flag(Field.STOP, "Cancel the requested verifications and keep their results."),
            Parameter.of(
                    Field.RATE,
                    "BYTES",
                    "Maximum bytes per second that each daemon reads from the source; default the mirror's verify.bytes.per.second."));

    /** The result of a request that has no partitions to list. */
    public record Acknowledgement(String mirror, String message) implements Report {
        @Override
        public String print() {
            return "verify " + mirror + ": " + message;
        }
    }

    private static Verify of(Arguments given, boolean status) {
        Optional<Long> rate = given.number(Field.RATE);
        rate.flatMap(VerifyRun::rateProblem).ifPresent(problem -> {
            throw given.invalid(Field.RATE, problem);
        });
        given.requireNotBoth(Field.STATUS, Field.STOP);
        return new Verify(
                given.duration(Field.TIMEOUT, Durations.parse(VerifyRun.DEFAULT_TIMEOUT)),
                given.patterns(Field.TOPICS),
                rate,
                !given.has(Field.NO_WAIT),
                status,
                given.has(Field.STOP));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        VerifyRun run = new VerifyRun(call, topics, rate);
        if (stop) {
            return new Acknowledgement(call.mirror(), run.stop(state.get()));
        }
        if (status) {
            return run.status(state.get());
        }
        if (waits) {
            return run.carryOut(state.get(), timeout);
        }
        run.request(state.get());
        return new Acknowledgement(
                call.mirror(), "requested; run `mirrorctl verify " + call.mirror() + " --status` to see the progress");
    }
}
