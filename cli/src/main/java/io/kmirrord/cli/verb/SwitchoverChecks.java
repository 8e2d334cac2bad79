// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Has the mirror's coordinator compare the destination with the source of a switchover. For one thread; blocks. */
record SwitchoverChecks(MirrorVerb verb, PairedCluster destination, boolean confirmConsumers) {
    /**
     * The result of a comparison.
     *
     * @param problem empty if nothing would be left behind
     */
    record Result(Optional<String> problem, List<String> notes) {}

    /** Throws NO_SWITCHOVER unless the coordinator is running and serves these checks. */
    void requireCoordinator() {
        destination
                .change(state -> new LiveSource(verb).unserved(state, DaemonRequest.SwitchoverCheck.class))
                .ifPresent(why -> {
                    throw CliError.NO_SWITCHOVER.with(verb.mirror, why.text());
                });
    }

    /**
     * Compares; the parameters are those of {@link DaemonRequest.SwitchoverCheck}.
     *
     * @param interrupted said if the operator interrupts the wait
     */
    Result run(List<String> topics, boolean fenced, long stoppedMs, Duration timeout, String interrupted) {
        RecordKey.Request key =
                new RecordKey.Request(verb.mirror, verb.context().stamp().operationId());
        return destination.change(state -> {
            long expiresMs = verb.daemonsNowMs(state) + timeout.toMillis();
            state.write(List.of(new StateRecord(
                    key, new DaemonRequest.SwitchoverCheck(topics, fenced, confirmConsumers, stoppedMs, expiresMs))));
            Optional<RecordValue.Outcome> outcome = new Waiter(
                            state, verb.context().clock(), timeout, true, verb.progress(""), interrupted)
                    .outcome(key);
            state.write(List.of(new StateRecord(key, null)));
            return outcome.map(SwitchoverChecks::result)
                    .orElseGet(() -> new Result(
                            Optional.of(
                                    "the mirror's coordinator on " + destination.name() + " did not respond in time"),
                            List.of()));
        });
    }

    private static Result result(RecordValue.Outcome outcome) {
        return new Result(
                outcome.done() ? Optional.empty() : Optional.of(outcome.message()),
                outcome.details()
                        .getOrDefault(DaemonRequest.PromotionCheck.NOTES, "")
                        .lines()
                        .toList());
    }
}
