// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.daemon.threads.TaskThread.Task;
import io.kmirrord.model.view.DaemonRequest.HoldRequest;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this node's hold requests and releases expired holds, in turns on one thread. */
public final class HoldService {
    private static final Logger LOG = LoggerFactory.getLogger(HoldService.class);
    private static final String UNWRITTEN = "switchover of mirror {}: failed to write an outcome: {}";

    private HoldService() {}

    /**
     * Starts the thread, which ends with the dispatcher. Does not block.
     *
     * @param nowMs wall clock
     */
    public static void start(NodeRequests requests, ControllerCalls bridge, Backoff backoff, LongSupplier nowMs) {
        HoldCalls calls = HoldCalls.of(bridge);
        TaskThread thread = new TaskThread("kmirrord-holds", "switchover");
        Task expiry = new Task("expiry of holds", false, backoff, new HoldExpiry(calls, nowMs)::run);
        thread.soon(expiry);
        requests.serve(HoldRequest.class, thread, UNWRITTEN, (view, key, request) -> {
            HoldJob job = new HoldJob(calls, request);
            return () -> {
                Optional<RecordValue.Outcome> outcome = job.poll(nowMs.getAsLong());
                thread.after(Duration.ofSeconds(1), expiry);
                outcome.ifPresent(result -> LOG.info("switchover of mirror {}: {}", key.mirror(), result.message()));
                return outcome;
            };
        });
    }
}
