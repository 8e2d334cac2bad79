// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.hold;

import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.shard.TaskThread;
import io.kmirrord.daemon.shard.TaskThread.Task;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statemachine.view.DaemonRequest.HoldRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves this node's hold requests on a thread of its own. Thread-safe; does not block. */
public final class HoldRequests implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HoldRequests.class);

    /** Short, because producers are waiting. */
    private static final Duration POLL = Duration.ofMillis(40);

    private final HoldCalls calls;
    private final StateWriter writer;
    private final int nodeId;
    private final Backoff backoff;
    private final LongSupplier nowMs;
    private final Task expiry;
    private final TaskThread thread = new TaskThread("kmirrord-holds", "switchover");

    /** The requests that have not been answered or withdrawn. */
    private final Set<RecordKey.Request> open = ConcurrentHashMap.newKeySet();

    /**
     * Checks for expired holds, and waits for requests once it listens to the state topic.
     *
     * @param nowMs wall clock
     */
    public HoldRequests(ControllerCalls bridge, StateWriter writer, int nodeId, Backoff backoff, LongSupplier nowMs) {
        this.calls = HoldCalls.of(bridge);
        this.writer = writer;
        this.nodeId = nodeId;
        this.backoff = backoff;
        this.nowMs = nowMs;
        this.expiry = new Task("expiry of holds", false, backoff, new HoldExpiry(calls, nowMs)::run);
        thread.soon(expiry);
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        if (records.isEmpty()) {
            view.openHolds(nodeId, nowMs.getAsLong()).forEach(this::begin);
        }
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Request key) {
                if (record.value() instanceof HoldRequest request && request.nodeId() == nodeId) {
                    begin(key, request);
                } else if (record.value() == null) {
                    open.remove(key);
                }
            }
        }
    }

    private void begin(RecordKey.Request key, HoldRequest request) {
        if (request.expiresMs() > nowMs.getAsLong() && open.add(key)) {
            HoldJob job = new HoldJob(calls, request);
            thread.soon(new Task("hold request", true, backoff, () -> serve(key, job)));
        }
    }

    private @Nullable Duration serve(RecordKey.Request key, HoldJob job) {
        if (!open.contains(key)) {
            return null;
        }
        Optional<RecordValue.Outcome> outcome = job.poll(nowMs.getAsLong());
        thread.after(Duration.ofSeconds(1), expiry);
        if (outcome.isEmpty()) {
            return POLL;
        }
        open.remove(key);
        RecordValue.Outcome result = outcome.get();
        LOG.info("switchover of mirror {}: {}", key.mirror(), result.message());
        writer.write(List.of(new StateRecord(new RecordKey.RequestOutcome(key.mirror(), key.requestId()), result)))
                .exceptionally(problem -> {
                    LOG.warn(
                            "switchover of mirror {}: failed to write an outcome: {}",
                            key.mirror(),
                            problem.toString());
                    return null;
                });
        return null;
    }

    @Override
    public void health(Health health) {
        // mirrorctl reads the same topic, and reports it.
    }

    @Override
    public void close() {
        thread.close();
    }
}
