// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes this daemon's heartbeat periodically, and immediately when the local bridge becomes linked or is lost. Confined to its queue,
 * except for {@link #start}; ends with the queue.
 *
 * <p>Heartbeats have their own non-transactional writer, so that neither an unavailable coordinator nor a backlog of thousands of state
 * records makes this daemon look dead.
 */
public final class HeartbeatWriter {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatWriter.class);

    /** The longest interval, on which the readers of heartbeats rely. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Duration CHECK_EVERY = Duration.ofMillis(500);

    /** Readers reject a count that is a day ahead of its record's timestamp, as after a clock was set back. */
    private static final Duration MOST_AHEAD = Duration.ofHours(23);

    /** The mirrorctl and the daemons of 0.7.0 use a feature only if the heartbeats list it. */
    private static final List<String> FEATURES = List.of(
            "AclWriteScope",
            "BrokerSettings",
            "ConsistentFailover",
            "MarkItem",
            "OffsetGap",
            "PermissionCheck",
            "ProgressSnapshots",
            "PromotionCheck",
            "ReadinessRequest",
            "Rehearsal",
            "RpoLimit",
            "RpoPolicy",
            "ScopedFailover",
            "StandbyAlert",
            "SurveyRequest",
            "SwitchoverCheck",
            "TieredStorage",
            "UnmarkedStops",
            "WriteCheck");

    private final EventQueue queue;
    private final BridgeClient bridge;
    private final StateTopic topic;
    private final StateWriter writer;
    private final StateWriter ofStates;
    private final Self self;
    private final Supplier<Map<String, Coordinated>> coordinated;
    private final Supplier<List<FencedTopic>> forgotten;
    private final Supplier<List<HeldTopics>> holds;
    private final Supplier<List<String>> moved;
    private final Supplier<Rehearsal> rehearsal;
    private final Duration interval;
    private final LongSupplier nowMs;
    private long beat;
    private long lastMs;
    private boolean linked;
    private String bridgeProblem = "";
    private String bridgeVersion = "";
    private List<FencedTopic> reported = List.of();
    private List<HeldTopics> held = List.of();
    private List<String> clients = List.of();
    private final BridgeWatch watch;
    private BridgeCondition condition = BridgeCondition.NONE;
    private Rehearsal rehearsed = Rehearsal.NONE;
    private boolean writing;
    private boolean asking;
    /** Counts of this daemon's heartbeats that have not been read back yet. A heartbeat whose write failed may still arrive. */
    private final NavigableSet<Long> unread = new TreeSet<>();

    /** Identity of this daemon. {@code host} and {@code version} are for operators. */
    public record Self(int nodeId, String host, String version, AllowedAddresses addresses, LongSupplier salvageRoom) {}

    /**
     * @param writer used only for heartbeats
     * @param ofStates the transactional writer of this daemon, which learns from each write whether a later daemon of this node took over
     * @param coordinated by mirror; does not block
     * @param forgotten see {@link ForgottenFences}; a change is written immediately
     * @param holds see {@link HoldWatch}; a change is written immediately
     * @param moved the same
     * @param rehearsal the same
     * @param interval at most {@link #INTERVAL}
     * @param nowMs wall clock
     */
    public HeartbeatWriter(
            EventQueue queue,
            BridgeClient bridge,
            StateTopic topic,
            StateWriter writer,
            StateWriter ofStates,
            Self self,
            Supplier<Map<String, Coordinated>> coordinated,
            Supplier<List<FencedTopic>> forgotten,
            Supplier<List<HeldTopics>> holds,
            Supplier<List<String>> moved,
            Supplier<Rehearsal> rehearsal,
            Duration interval,
            LongSupplier nowMs) {
        this.queue = queue;
        this.bridge = bridge;
        this.topic = topic;
        this.writer = writer;
        this.ofStates = ofStates;
        this.self = self;
        this.coordinated = coordinated;
        this.forgotten = forgotten;
        this.holds = holds;
        this.moved = moved;
        this.rehearsal = rehearsal;
        this.watch = new BridgeWatch(queue, bridge);
        this.interval = interval;
        this.nowMs = nowMs;
        this.lastMs = Long.MIN_VALUE;
    }

    /** Returns what the bridge reported with the last heartbeat. Thread-safe. */
    public Response.BridgeState bridgeState() {
        return watch.state();
    }

    /** Starts the heartbeats. To be called once. */
    public void start() {
        topic.listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                if (records.isEmpty()) {
                    RecordValue.Heartbeat last = view.heartbeats().get(self.nodeId());
                    queue.post(() -> begin(last));
                }
                for (StateRecord record : records) {
                    if (record.key() instanceof RecordKey.Heartbeat key
                            && key.nodeId() == self.nodeId()
                            && record.value() instanceof RecordValue.Heartbeat read) {
                        queue.post(() -> arrived(record, read.beat()));
                    }
                }
            }

            @Override
            public void health(Health health) {
                // The heartbeat is written regardless of health, because other daemons decide by it whether this one is
                // alive.
            }
        });
    }

    /**
     * Continues the count of the previous run, because the clock may have been set back since. The bridge's version is kept too: a broker
     * that is down can return with a bridge of the previous release.
     */
    private void begin(RecordValue.@Nullable Heartbeat last) {
        beat = Math.max(last == null ? 0 : last.beat(), nowMs.getAsLong());
        if (last != null && bridgeVersion.isEmpty()) {
            bridgeVersion = last.bridge().version();
        }
        check();
    }

    /**
     * Handles a heartbeat of this node. If this daemon did not write it, another daemon did, and the one that started first is fenced by
     * its next write. Or it was forged, and this daemon must continue from its count to be seen.
     */
    private void arrived(StateRecord record, long read) {
        beat = Math.max(beat, read);
        boolean own = unread.contains(read);
        unread.headSet(read, true).clear();
        if (!own && !asking) {
            LOG.info("another daemon writes heartbeats of node {}", self.nodeId());
            asking = true;
            unread.add(read);
            queue.then(ofStates.write(List.of(record)), (done, problem) -> asking = false);
        }
    }

    private void check() {
        Response.Hello hello = current(bridge.hello());
        boolean now = hello != null && hello.adapter() != null && hello.fenceInstalled();
        // Kept while the broker is down: coordinators decide by it whether new topics may start without this broker.
        if (hello != null) {
            if (!bridgeVersion.equals(hello.bridgeVersion())
                    && Releases.isBefore(hello.bridgeVersion(), Releases.OLDEST)) {
                // The daemon continues, because without it no failover could reach this node.
                LOG.error(
                        "storage bridge {} of node {} is too old for this daemon, so mirrorctl rejects most commands; upgrade to {} first",
                        hello.bridgeVersion(),
                        self.nodeId(),
                        Releases.OLDEST);
            }
            bridgeVersion = hello.bridgeVersion();
            bridgeProblem = hello.adapter() != null
                    ? ""
                    : "its storage bridge is not linked with Kafka " + hello.brokerVersion()
                            + ", so that broker accepts client writes to the mirror partitions that it leads and cannot"
                            + " fail them over; stop broker " + self.nodeId()
                            + " until it has a bridge that supports this version";
        }
        long time = nowMs.getAsLong();
        // Also when the wall clock was set back.
        boolean due = lastMs == Long.MIN_VALUE || time - lastMs >= interval.toMillis() || time < lastMs;
        // One write at a time: a state topic that cannot be written must not accumulate a backlog of old heartbeats.
        if (beat - time > MOST_AHEAD.toMillis()) {
            if (!writing && due) {
                restartCount(time);
            }
        } else if (!writing
                && (due
                        || now != linked
                        || !reported.equals(forgotten.get())
                        || !held.equals(holds.get())
                        || !clients.equals(moved.get())
                        || !condition.equals(watch.condition(bridgeVersion))
                        || !rehearsed.equals(rehearsal.get()))) {
            watch.poll(hello != null && hello.adapter() != null, bridgeVersion);
            write(now, time);
        }
        queue.schedule(this::check, CHECK_EVERY);
    }

    /** The future is complete while there is a connection. */
    private static Response.@Nullable Hello current(CompletableFuture<Response.Hello> answer) {
        return answer.isDone() && !answer.isCompletedExceptionally() ? answer.join() : null;
    }

    /** The highest count wins, so a lower one is visible only after a tombstone. */
    private void restartCount(long time) {
        LOG.warn(
                "the heartbeat count of node {} is {} ms ahead of the clock; restarting it",
                self.nodeId(),
                beat - time);
        lastMs = time;
        writing = true;
        queue.then(
                writer.write(List.of(new StateRecord(new RecordKey.Heartbeat(self.nodeId()), null))),
                (done, problem) -> {
                    writing = false;
                    if (problem == null) {
                        beat = 0;
                        lastMs = Long.MIN_VALUE;
                    } else {
                        LOG.warn("failed to restart the heartbeat count: {}", problem.getMessage());
                    }
                });
    }

    private void write(boolean nowLinked, long time) {
        if (nowLinked != linked) {
            LOG.info("storage bridge of node {} is {}", self.nodeId(), nowLinked ? "linked" : "not linked");
        }
        linked = nowLinked;
        reported = forgotten.get();
        held = holds.get();
        clients = moved.get();
        rehearsed = rehearsal.get();
        condition = watch.condition(bridgeVersion);
        lastMs = time;
        beat = Math.max(beat + 1, time);
        writing = true;
        unread.add(beat);
        long written = beat;
        StateRecord record = new StateRecord(
                new RecordKey.Heartbeat(self.nodeId()),
                new RecordValue.Heartbeat(
                        written,
                        self.host(),
                        self.version(),
                        nowLinked,
                        time,
                        bridgeProblem,
                        self.addresses().entries(),
                        FEATURES,
                        coordinated.get(),
                        reported,
                        held,
                        clients,
                        rehearsed,
                        condition,
                        self.salvageRoom().getAsLong()));
        queue.then(writer.write(List.of(record)), (done, problem) -> {
            writing = false;
            if (problem != null) {
                LOG.warn("failed to write heartbeat {}: {}", written, problem.getMessage());
            }
        });
    }
}
