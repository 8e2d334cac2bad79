// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.dispatch;

import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.view.DaemonRequest.NodeRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the requests to this node. Each type has its own thread, so a slow source check cannot delay a hold. Register all
 * types before it listens to the state topic. Does not block.
 */
public final class NodeRequests implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRequests.class);

    /** Short, because producers wait during a hold. */
    private static final Duration POLL = Duration.ofMillis(40);

    private final StateWriter writer;
    private final int nodeId;
    private final Backoff backoff;
    private final LongSupplier nowMs;
    private final Map<Class<?>, Receiver> receivers = new HashMap<>();
    private final List<TaskThread> threads = new ArrayList<>();

    /** The requests that have no outcome and have not been withdrawn. */
    private final Set<RecordKey.Request> open = ConcurrentHashMap.newKeySet();

    /** Serves one type of request. */
    public interface Service<R extends NodeRequest> {
        /**
         * Returns the job of a request. Runs on the view's thread, and must not block or keep the view. The job may block. It runs
         * again, in turns with other jobs, until it returns an outcome or the request is withdrawn.
         */
        Supplier<Optional<Outcome>> job(StateView view, RecordKey.Request key, R request);
    }

    private interface Receiver {
        void take(StateView view, RecordKey.Request key, NodeRequest request);
    }

    /**
     * Creates a dispatcher without types.
     *
     * @param backoff between the attempts of a job that throws
     * @param nowMs wall clock
     */
    public NodeRequests(StateWriter writer, int nodeId, Backoff backoff, LongSupplier nowMs) {
        this.writer = writer;
        this.nodeId = nodeId;
        this.backoff = backoff;
        this.nowMs = nowMs;
    }

    /**
     * Runs the jobs of a type on a thread, which {@link #close} ends, and writes their outcomes.
     *
     * @param unwritten log format for an outcome that cannot be written; its arguments are the mirror and the reason
     */
    public <R extends NodeRequest> void serve(Class<R> type, TaskThread thread, String unwritten, Service<R> service) {
        threads.add(thread);
        receivers.put(
                type,
                (view, key, request) ->
                        thread.soon(task(key, request, service.job(view, key, type.cast(request)), unwritten)));
    }

    /** Only signals the requests of a type, on the view's thread, to a component that reads and serves them itself. */
    public void signal(Class<? extends NodeRequest> type, Runnable signal) {
        receivers.put(type, (view, key, request) -> signal.run());
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        if (records.isEmpty()) {
            view.openRequests(NodeRequest.class, nodeId, nowMs.getAsLong())
                    .forEach((key, request) -> take(view, key, request));
        }
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Request key) {
                if (record.value() instanceof NodeRequest request && request.nodeId() == nodeId) {
                    take(view, key, request);
                } else if (record.value() == null) {
                    open.remove(key);
                }
            }
        }
    }

    private void take(StateView view, RecordKey.Request key, NodeRequest request) {
        Receiver receiver = receivers.get(request.getClass());
        if (receiver != null && request.expiresMs() > nowMs.getAsLong() && open.add(key)) {
            receiver.take(view, key, request);
        }
    }

    private TaskThread.Task task(
            RecordKey.Request key, NodeRequest request, Supplier<Optional<Outcome>> job, String unwritten) {
        AtomicBoolean started = new AtomicBoolean();
        return new TaskThread.Task("request for mirror " + key.mirror(), true, backoff, () -> {
            // A job that has started reports the timeout itself, with what it was waiting for.
            if (!open.contains(key) || (!started.get() && request.expiresMs() <= nowMs.getAsLong())) {
                return null;
            }
            Optional<Outcome> outcome = job.get();
            started.set(true);
            if (outcome.isPresent() && open.remove(key)) {
                RecordKey outcomeKey = new RecordKey.RequestOutcome(key.mirror(), key.requestId());
                writer.write(List.of(new StateRecord(outcomeKey, outcome.get())))
                        .exceptionally(problem -> {
                            LOG.warn(unwritten, key.mirror(), problem.toString());
                            return null;
                        });
            }
            return outcome.isEmpty() ? POLL : null;
        });
    }

    @Override
    public void health(Health health) {
        // mirrorctl reads the same topic, and reports it.
    }

    /** Interrupts the jobs. Their requests get no outcome, so the next daemon serves them. */
    @Override
    public void close() {
        open.clear();
        threads.forEach(TaskThread::close);
    }
}
