// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rehearses periodically, for each readiness request, after a change of the credentials, after a stop was requested, and when
 * the state topic falls silent. Thread-safe; does not block. */
public final class Rehearser implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearser.class);

    /** Leaves two of the promised five minutes for the confirmation and the alert. */
    private static final Duration INTERVAL = LongTimers.of(Duration.ofMinutes(3));

    private static final Duration RETRY = Duration.ofSeconds(10);

    /** Most stops have ended by then. For one that has not, the command prints the result. */
    private static final Duration AFTER_STOP = Duration.ofSeconds(10);

    private static final Duration TICK = Duration.ofSeconds(5);
    /** Two of this daemon's own heartbeats are then missing, and it would miss a readiness request too. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final int MOST_REQUESTS = 50;
    private static final Duration REQUEST_KEPT = Duration.ofMinutes(2);

    private final FailoverPath path;
    private final StateTopic topic;
    private final Cluster cluster;
    private final Optional<LiveCredentials> credentials;
    private final TaskThread thread = new TaskThread("kmirrord-rehearsal", "destination");
    private final TaskThread.Task task;
    private final FaultHistory history = new FaultHistory();

    /** When each readiness request was read, oldest first. Guarded by this. */
    private final Map<String, Long> requestedNs = new LinkedHashMap<>();

    private long testedRevision;
    private long testedNs = System.nanoTime();
    private volatile long readNs = System.nanoTime();
    private volatile Rehearsal last = Rehearsal.NONE;

    /** Starts the thread. The first rehearsal follows shortly after this is added as a listener of the topic. */
    public Rehearser(DaemonConfig config, int nodeId, BridgeClient bridge, StateTopic topic, Cluster cluster) {
        this.cluster = cluster;
        this.path = new FailoverPath(config.destination(), nodeId, bridge);
        this.topic = topic;
        credentials = LiveCredentials.in(config.destination().client());
        task = new TaskThread.Task(
                "rehearsal of a failover", false, config.runtime().backoff(), this::rehearse);
        thread.after(TICK, new TaskThread.Task("scheduling of rehearsals", false, task.backoff(), () -> {
            long silentNs = readNs + SILENCE.toNanos();
            if (revision() != testedRevision || (testedNs - silentNs < 0 && System.nanoTime() - silentNs > 0)) {
                thread.soon(task);
            }
            return TICK;
        }));
    }

    /** Returns the last result. */
    public Rehearsal last() {
        return last;
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        readNs = System.nanoTime();
        if (records.isEmpty()) {
            // A command still waits for this daemon after the coordinator has responded.
            view.mirrors().stream()
                    .flatMap(mirror -> Stream.concat(
                            view.openRequests(mirror, System.currentTimeMillis()).keySet().stream(),
                            view.outcomes(mirror).keySet().stream()
                                    .map(outcome -> new RecordKey.Request(mirror, outcome.requestId()))))
                    .filter(key -> view.get(key).orElse(null) instanceof DaemonRequest.ReadinessRequest)
                    .forEach(key -> requested(key.requestId()));
        }
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.ReadinessRequest) {
                requested(key.requestId());
            } else if (record.value() instanceof RecordValue.MirrorTopic desired
                    && desired.desired() == Desired.STOPPED) {
                thread.after(AFTER_STOP, task);
            }
        }
    }

    @Override
    public void health(Health health) {
        thread.after(RETRY, task);
    }

    private synchronized void requested(String id) {
        requestedNs.put(id, System.nanoTime());
        if (requestedNs.size() > MOST_REQUESTS) {
            requestedNs.remove(requestedNs.keySet().iterator().next());
        }
        thread.soon(task);
    }

    private synchronized List<String> recentRequests(long nowNs) {
        requestedNs.values().removeIf(atNs -> nowNs - atNs > REQUEST_KEPT.toNanos());
        return List.copyOf(requestedNs.keySet());
    }

    private long revision() {
        return credentials.map(LiveCredentials::revision).orElse(0L);
    }

    private Duration rehearse() {
        long startNs = System.nanoTime();
        testedRevision = revision();
        testedNs = startNs;
        if (!isLinked()) {
            return postponed(startNs);
        }
        List<String> requests = recentRequests(startNs);
        List<Failed> failures = path.rehearse(Calls.await(() -> topic.read(Rehearser::salvaging)));
        if (failures.stream()
                        .anyMatch(failed -> failed.reason() == RehearsalReason.BROKER_UNREACHABLE
                                || failed.reason() == RehearsalReason.CONTROLLER_UNUSABLE)
                && !isServing()) {
            return postponed(startNs);
        }
        if (failures.stream()
                .map(Failed::reason)
                .allMatch(Set.of(
                        RehearsalReason.TRANSACTIONS_REJECTED,
                        RehearsalReason.CONTROLLER_UNUSABLE,
                        RehearsalReason.DIRECTORY_UNUSABLE)::contains)) {
            credentials.ifPresent(live -> live.retireBefore(testedRevision));
        }
        Rehearsal result = new Rehearsal(requests, history.next(failures, startNs));
        result.faults().stream()
                .filter(fault -> fault.lasting() && !last.faults().contains(fault))
                .map(Rehearser::explained)
                .distinct()
                .forEach(LOG::warn);
        if (failures.isEmpty() && last.faults().stream().anyMatch(Rehearsal.Fault::lasting)) {
            LOG.info("the rehearsal of a failover succeeds again");
        }
        last = result;
        return failures.isEmpty() ? INTERVAL : RETRY;
    }

    /** Returns a fault with its remedy, for the log and the health page. */
    public static String explained(Rehearsal.Fault fault) {
        return "a failover could fail: " + fault.text() + "; "
                + Reasons.of(FindingCode.REHEARSAL_FAILED, fault.reason()).remedy();
    }

    /** A broker that is down or has no working bridge opens no partition, and has its own findings. */
    private Duration postponed(long startNs) {
        last = new Rehearsal(List.of(), history.next(List.of(), startNs));
        return RETRY;
    }

    /** Uses the open connections. The bridge already responds while its broker, which may be the only bootstrap address, recovers its logs. */
    private boolean isServing() {
        try {
            return cluster.within(RETRY).brokers().stream().anyMatch(broker -> broker.id() == path.nodeId());
        } catch (NoAnswerException e) {
            LOG.debug("no broker responds, which the health of the state topic reports", e);
            return false;
        }
    }

    private boolean isLinked() {
        CompletableFuture<Response.Hello> hello = path.bridge().hello();
        return hello.isDone()
                && !hello.isCompletedExceptionally()
                && hello.join().adapter() != null
                && hello.join().fenceInstalled();
    }

    private static List<String> salvaging(StateView view) {
        return view.mirrors().stream()
                .filter(mirror -> Consistency.isOn(view, mirror))
                .toList();
    }

    @Override
    public void close() {
        thread.close();
    }
}
