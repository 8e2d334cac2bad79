// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.failback.PairedCluster;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutcome;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Has the mirror's coordinator compare the destination with the source of a switchover. For one thread; blocks. */
record SwitchoverChecks(Invocation call, PairedCluster destination, boolean confirmConsumers) {
    /**
     * The result of a comparison.
     *
     * @param problem empty if nothing would be left behind
     * @param transactionalIds empty if the coordinator did not try to list them
     */
    record Result(
            Optional<String> problem, List<String> notes, Optional<String> transactionalIds, ObstacleLines obstacles) {}

    /** Throws NO_SWITCHOVER unless the coordinator is running. */
    void requireCoordinator() {
        destination.change(state -> new LiveSource(call).unserved(state)).ifPresent(why -> {
            throw CliError.NO_SWITCHOVER.with(call.mirror(), why.text());
        });
    }

    /**
     * Compares; the parameters are those of {@link DaemonRequest.SwitchoverCheck}.
     *
     * @param interrupted printed if the operator interrupts the wait
     */
    Result run(List<String> topics, boolean fenced, long stoppedMs, Duration timeout, String interrupted) {
        return destination
                .change(state -> new Requests(call, state, call.mirror(), timeout)
                        .call(
                                expiresMs -> new DaemonRequest.SwitchoverCheck(
                                        topics, fenced, confirmConsumers, stoppedMs, expiresMs),
                                Requests.Cleanup.REQUEST,
                                interrupted,
                                (key, outcome) -> result(outcome, stoppedMs)))
                .orElseGet(() -> new Result(
                        Optional.of("the mirror's coordinator on " + destination.name() + " did not respond in time"),
                        List.of(),
                        Optional.empty(),
                        ObstacleLines.NONE));
    }

    /** The texts end up in the report of the other cluster, so their commands must name this one. */
    private Result result(RecordValue.Outcome outcome, long stoppedMs) {
        PromotionOutcome response = PromotionOutcome.of(outcome.details());
        return new Result(
                outcome.done()
                        ? Optional.empty()
                        : Optional.of(
                                stoppedMs == DaemonRequest.PromotionCheck.BEFORE_STOP
                                        ? MoveCheck.obstacles(outcome)
                                        : Commands.on(destination.name(), outcome.message())),
                response.notes().lines().stream()
                        .map(note -> Commands.on(destination.name(), note))
                        .toList(),
                response.transactionalIds(),
                ObstacleLines.of(outcome));
    }
}
