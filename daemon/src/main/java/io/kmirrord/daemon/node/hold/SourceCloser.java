// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.JournalTopics;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.Releases;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.reader.TopicMemory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the topics that another cluster has taken over with a failover (I31), and reopens them when that cluster mirrors them again.
 * Every daemon does it, so that none is indispensable; they write the same holds. It needs no state topic on this cluster, and creates one for the way back.
 * Confined to its thread, except for the public methods.
 */
public final class SourceCloser implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SourceCloser.class);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The topics, fences and holds of a large cluster are too much to read in every round. They are always read before a write. */
    private static final long LOCAL_NS = TimeUnit.SECONDS.toNanos(30);

    /** The controller rejects a hold until an operator changes its settings. */
    private static final Duration RETRY_REJECTED = Duration.ofMinutes(1);

    /** Keeps a heartbeat far below the size limit of a record. */
    private static final int MOST_REPORTED = 1_000;

    private final DaemonConfig config;
    private final BridgeClient bridge;
    private final HoldCalls calls;
    private final Peers peers;
    private final Path topicMemory;
    private final TaskThread thread = new TaskThread("kmirrord-closer", "former source");
    private final Map<String, Map<UUID, PeerTopic>> lastRead = new HashMap<>();

    /** The topics for which the controller has rejected a hold. */
    private final Set<UUID> rejected = new HashSet<>();

    private long retriedNs = System.nanoTime();

    private List<HeldTopics> reported = List.of();
    private @Nullable Long creationFailedNs;
    private @Nullable Local local;
    private volatile @Nullable Running running;

    /** @param topics names by id, without the internal topics */
    private record Local(Map<UUID, String> topics, Map<UUID, Fence> fences, Map<UUID, Hold> holds, long atNs) {

        /** A pure standby has nothing to close. */
        boolean hasOpenTopic() {
            return topics.keySet().stream().map(fences::get).anyMatch(fence -> fence == null || Closure.isOpen(fence));
        }

        Closure decide(UUID id, PeerTopic peer) {
            return topics.containsKey(id) ? Closure.of(peer, fences.get(id), holds.get(id)) : new Closure.Keep();
        }
    }

    private record Running(StateTopic topic, Consumer<List<HeldTopics>> report) {}

    /** Connects to nothing yet. */
    public SourceCloser(
            DaemonConfig config,
            BridgeClient bridge,
            String clusterId,
            SourceProfiles profiles,
            SourceClients clients) {
        this.config = config;
        this.bridge = bridge;
        topicMemory = new TopicMemory(
                        config.destination().dataDir(),
                        clusterId,
                        config.destination().stateTopic())
                .file();
        calls = HoldCalls.of(new ControllerCalls(bridge, config.runtime().backoff()));
        peers = new Peers(profiles, clients, config.destination().state(), clusterId);
    }

    /** Starts the rounds. Does not block. */
    public void start() {
        thread.soon(new TaskThread.Task(
                "check for failovers", false, config.runtime().backoff(), this::round));
    }

    /**
     * Connects this cluster's state topic, once it is open.
     *
     * @param report receives the topics that stay open after their failover, whenever they or the holds may have changed
     */
    public void running(StateTopic topic, Consumer<List<HeldTopics>> report) {
        running = new Running(topic, report);
    }

    private Duration round() {
        List<String> profiles = peers.names();
        Local known = local;
        if (!profiles.isEmpty() && (known == null || System.nanoTime() - known.atNs() > LOCAL_NS)) {
            known = readLocal();
        }
        List<String> wanted = known != null && known.hasOpenTopic() ? profiles : List.of();
        Map<String, Map<UUID, PeerTopic>> read = peers.read(wanted);
        lastRead.keySet().retainAll(wanted);
        lastRead.putAll(read);
        if (known == null) {
            return INTERVAL;
        }
        boolean changed = false;
        boolean retry = System.nanoTime() - retriedNs > RETRY_REJECTED.toNanos();
        retriedNs = retry ? System.nanoTime() : retriedNs;
        for (Map<UUID, PeerTopic> all : read.values()) {
            Map<UUID, PeerTopic> topics = new HashMap<>(all);
            topics.keySet().removeIf(id -> !retry && rejected.contains(id));
            if (!writes(known, topics).isEmpty() && isUpgraded()) {
                // After the peer's state, and from the controller's present metadata: a broker that has just returned
                // lacks recent fences.
                calls.catchUp();
                known = readLocal();
                Map<List<Hold>, List<UUID>> writes = writes(known, topics);
                writes.forEach(this::write);
                known = readLocal();
                changed = true;
            }
        }
        report(known, changed);
        return INTERVAL;
    }

    private boolean isUpgraded() {
        Running present = running;
        return present == null
                || Calls.await(
                        () -> present.topic().read(view -> Releases.isUpgraded(view, System.currentTimeMillis())));
    }

    private Local readLocal() {
        Map<UUID, String> topics;
        Cluster cluster;
        try {
            cluster = Cluster.connect(config.destination().client(), Calls::failure);
        } catch (KafkaException e) {
            throw new NoAnswerException("connecting to this cluster failed: " + Problems.text(e), e);
        }
        try {
            topics = Calls.explained("cannot list this cluster's topics", cluster::topicsById);
        } finally {
            cluster.close(Duration.ZERO);
        }
        Response.Description fences =
                Calls.await(() -> bridge.send(new Request.Describe(List.of()), Response.Description.class));
        if (fences.viewOffset() < 0) {
            throw new NoAnswerException("the broker has not loaded the fences yet");
        }
        topics.entrySet().removeIf(topic -> isOwn(topic.getValue()));
        Local read =
                new Local(topics, fences.fences(), calls.describe(List.of()).holds(), System.nanoTime());
        local = read;
        return read;
    }

    private boolean isOwn(String topic) {
        return topic.equals(config.destination().stateTopic())
                || topic.equals(config.destination().progressTopic())
                || topic.startsWith(JournalTopics.TOPIC_PREFIX);
    }

    private static Map<List<Hold>, List<UUID>> writes(Local local, Map<UUID, PeerTopic> topics) {
        Map<List<Hold>, List<UUID>> writes = new HashMap<>();
        topics.forEach((id, peer) -> {
            if (local.decide(id, peer) instanceof Closure.Write(List<Hold> steps)) {
                writes.computeIfAbsent(steps, _ -> new ArrayList<>()).add(id);
            }
        });
        return writes;
    }

    /** The controller rejects a whole request for one topic, such as one outside {@code topics.allowed}, so the rest is tried in halves. */
    private void write(List<Hold> steps, List<UUID> ids) {
        Hold last = steps.getLast();
        if (ids.size() <= Hold.MAX_TOPICS) {
            try {
                for (Hold step : steps) {
                    // A commit or forced release replaces the list of moved clients.
                    calls.put(new Request.PutHold(
                            ids,
                            step,
                            step.isPending() ? List.of() : calls.moved(),
                            step.step() == Hold.Step.RELEASED && step.isOfFailover()));
                }
                log(last, ids.size());
                ids.forEach(rejected::remove);
                return;
            } catch (NoAnswerException e) {
                if (!(e.reason() instanceof BridgeException refusal)
                        || refusal.code().remedy() != ErrorCode.Remedy.GIVE_UP) {
                    throw e;
                }
                if (refusal.code() == ErrorCode.NOT_MONOTONIC) {
                    LOG.debug("another daemon or command has changed the hold", e);
                    return;
                }
                if (ids.size() == 1) {
                    if (rejected.add(ids.getFirst())) {
                        LOG.warn(
                                "mirror {} was failed over, but a topic stays open: {}",
                                Printable.line(last.mirror()),
                                e.getMessage());
                    }
                    return;
                }
            }
        }
        write(steps, ids.subList(0, ids.size() / 2));
        write(steps, ids.subList(ids.size() / 2, ids.size()));
    }

    private static void log(Hold hold, int topics) {
        if (!hold.isOfFailover()) {
            LOG.debug("the destination of mirror {} has responded after a forced abort", hold.mirror());
        } else if (hold.step() == Hold.Step.RELEASED) {
            LOG.info(
                    "cluster {} mirrors {} again, so this cluster accepts writes to them",
                    hold.destination(),
                    Plural.of(topics, "topic"));
        } else {
            LOG.warn(
                    "mirror {} was failed over to cluster {}, so this cluster rejects writes to {}; fail back, or run `mirrorctl reopen {}` if the applications are to stay",
                    hold.mirror(),
                    hold.destination(),
                    Plural.of(topics, "topic"),
                    hold.mirror());
        }
    }

    /** Reports the topics that were failed over and are open. An outage of the peer does not end that. */
    private void report(Local known, boolean changed) {
        Map<List<String>, Set<String>> open = new TreeMap<>(Comparator.comparing(List::toString));
        lastRead.values()
                .forEach(topics -> topics.forEach((id, peer) -> {
                    Closure closure = known.decide(id, peer);
                    // A hold that is still to be started was rejected, or waits for this cluster's upgrade.
                    if (closure instanceof Closure.Warn
                            || (closure instanceof Closure.Write(List<Hold> steps)
                                    && steps.getFirst().isPending())) {
                        open.computeIfAbsent(List.of(peer.mirror(), peer.destination()), _ -> new TreeSet<>())
                                .add(known.topics().get(id));
                    }
                }));
        List<HeldTopics> found = open.entrySet().stream()
                .map(one -> new HeldTopics(
                        one.getKey().getFirst(),
                        one.getKey().getLast(),
                        false,
                        one.getValue().stream().limit(MOST_REPORTED).toList(),
                        true))
                .toList();
        Running present = running;
        if (present == null) {
            if (lastRead.values().stream().anyMatch(topics -> !topics.isEmpty())
                    || known.holds().values().stream()
                            .anyMatch(hold -> hold.isOfFailover() && hold.step() != Hold.Step.RELEASED)) {
                createStateTopic();
            }
        } else if (changed || !found.equals(reported)) {
            present.report().accept(found);
            reported = found;
        }
    }

    /** Heartbeats show that this cluster can mirror its destination, and make a closure visible (I19). A source has no topic for them at first. */
    private void createStateTopic() {
        // A lost state topic is restored by the operator.
        if (Files.exists(topicMemory)
                || (creationFailedNs != null && System.nanoTime() - creationFailedNs < RETRY_REJECTED.toNanos())) {
            return;
        }
        try {
            Calls.await(
                    () -> StateClients.open(config.destination().state(), true).thenAccept(StateTopic::close));
        } catch (NoAnswerException e) {
            if (creationFailedNs == null) {
                LOG.warn(
                        "another cluster mirrors this one, but the state topic for the way back cannot be created; retrying: {}",
                        e.getMessage());
            }
            creationFailedNs = System.nanoTime();
        }
    }

    @Override
    public void close() {
        thread.close();
        peers.close();
    }
}
