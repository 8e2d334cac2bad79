// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.failback.PairedCluster;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records a switchover in the history of its source, before the first hold. The findings of both clusters quote its command line,
 * because a command with other options would switch other topics or move other clients. For one thread; blocks.
 */
record SwitchoverHistory(Invocation call, PairedCluster source, Stamp stamp, Map<String, String> details) {

    /**
     * Writes the operation, with a result that remains if the command dies.
     *
     * @param clients the listeners and principals to move
     */
    static SwitchoverHistory begin(
            Invocation call, ClusterPair pair, SwitchoverPlan plan, List<String> options, List<String> clients) {
        List<String> words = new ArrayList<>(
                List.of("mirrorctl", "--cluster", pair.here().name(), SwitchoverRun.VERB, call.mirror()));
        words.addAll(options);
        Map<String, String> details = new TreeMap<>();
        details.put(
                UnfinishedSwitchover.COMMAND, words.stream().map(Commands::word).collect(Collectors.joining(" ")));
        if (!clients.isEmpty()) {
            details.put("clients to move", String.join(", ", clients));
        }
        SwitchoverHistory history = new SwitchoverHistory(call, pair.peer(), call.stamp(), details);
        List<String> topics = Stream.concat(plan.open().keySet().stream(), plan.committed().keySet().stream())
                .toList();
        history.write(List.of(
                history.stamp.operation(call.mirror(), UnfinishedSwitchover.VERB, topics),
                history.outcome(false, "the command is still running, or was interrupted")));
        return history;
    }

    /** Replaces the result. A failure to write it must not hide the result of the switchover. */
    void end(boolean done, String message) {
        try {
            write(List.of(outcome(done, message)));
        } catch (CliException e) {
            call.note("warning: failed to record the result in the history of " + source.name() + ": " + e.detail());
        }
    }

    private StateRecord outcome(boolean done, String message) {
        return stamp.outcome(call.mirror(), done, message, call.clock().millis(), details);
    }

    private void write(List<StateRecord> records) {
        source.change(state -> {
            state.write(records);
            return records;
        });
    }
}
