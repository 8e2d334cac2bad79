// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.Engine;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.datapath.replication.CopyPhase;
import io.kmirrord.daemon.datapath.replication.LogEnd;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoOutcome;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Confirmer} for each mirror that has RPO limits, on its own connections, and serves the checks of {@code rpo set}. */
public final class RpoDestination implements StateTopic.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RpoDestination.class);
    private static final Duration EVERY = Duration.ofMillis(250);

    /** The interval while there are no limits. The record of a new limit triggers a round. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** Commits within this time share a request, which bounds the rate of requests to a source broker. */
    private static final Duration LINGER = Duration.ofMillis(1);

    private static final long PROFILES_MS = 5_000;

    /** The delay between failed authentication attempts while the source rejects writes. The usual minutes would prolong the outage. */
    private static final Duration LOGIN_RETRY = Duration.ofSeconds(5);

    private record Wanted(RecordValue.Mirror definition, Map<String, RpoLimit> limits) {}

    private record Connected(Map<String, String> config, SourceConnection source) {}

    private final RpoParts parts;
    private final SourceClients sources;
    private final Engine engine;
    private final AlarmWriter alarms;
    private final ProofWriter proofs;
    private final TaskThread thread = new TaskThread("kmirrord-rpo-confirm", "RPO limits");
    private final TaskThread.Task rounds;
    private final TaskThread.Task pushes;
    private final Map<TopicIdPartition, LogEnd> commits = new ConcurrentHashMap<>();
    private final Map<String, Confirmer> confirmers = new HashMap<>();
    private final Map<String, Connected> connections = new ConcurrentHashMap<>();
    private CompletableFuture<Void> withdrawing = CompletableFuture.completedFuture(null);
    private long profilesReadMs = nowMs();

    public RpoDestination(RpoParts parts, SourceClients sources, Engine engine) {
        this.parts = parts;
        this.sources = sources;
        this.engine = engine;
        this.alarms = new AlarmWriter(parts, false);
        this.proofs = new ProofWriter(parts);
        this.rounds = new TaskThread.Task("confirmation of progress", false, parts.backoff(), this::round);
        this.pushes = new TaskThread.Task("confirmation of commits", false, parts.backoff(), this::push);
    }

    /** Starts the rounds. The threads end with the dispatcher. Does not block. */
    public void start(NodeRequests requests) {
        requests.serve(
                DaemonRequest.RpoProbe.class,
                new TaskThread("kmirrord-rpo-probe", "RPO limits"),
                RpoParts.UNWRITTEN,
                (view, key, request) -> {
                    Optional<RecordValue.Mirror> definition = view.mirror(key.mirror());
                    return () -> probe(key.mirror(), definition);
                });
        requests.serve(DaemonRequest.RpoCheck.class, thread, RpoParts.UNWRITTEN, (view, key, request) -> {
            if (request.attempt() == DaemonRequest.RpoCheck.UNRELEASED) {
                return () -> parts.done(
                        confirmer(key.mirror()).witness().unreleased(nowMs()).details());
            }
            // Two rounds bring a new response. The wait also paces the command, which repeats the request.
            // Limit 0 waits longer, so that a partition within half of its window has confirmed all earlier
            // acknowledgements.
            boolean synchronous = view.rpoLimits(key.mirror()).values().stream()
                    .noneMatch(limit -> limit.attempt() == request.attempt() && limit.maxMs() > 0);
            long dueMs = nowMs() + (synchronous ? Limit.windowMs(0) / 2 : 2 * EVERY.toMillis());
            return () -> nowMs() < dueMs
                    ? Optional.empty()
                    : parts.done(
                            confirmer(key.mirror()).meeting(request, nowMs()).details());
        });
        parts.topic().listen(this);
    }

    @Override
    public void changed(StateView view, List<StateRecord> records) {
        if (records.isEmpty() || records.stream().anyMatch(record -> record.key() instanceof RecordKey.RpoLimit)) {
            thread.soon(rounds);
        }
    }

    @Override
    public void health(Health health) {
        // A high watermark is true in any state of the state topic, so confirmations continue while the view can be
        // read.
    }

    private Duration round() {
        Map<String, Wanted> wanted = Calls.await(() -> parts.topic().read(RpoDestination::wanted));
        confirmers.keySet().retainAll(wanted.keySet());
        closeOutdated(wanted);
        Map<UUID, Long> limitsMs = new HashMap<>();
        Set<UUID> recorded = new HashSet<>();
        wanted.forEach((mirror, one) -> {
            Set<String> released = confirmer(mirror).released();
            one.limits().forEach((topic, limit) -> {
                recorded.add(limit.topicId());
                if (!released.contains(topic)) {
                    limitsMs.merge(limit.topicId(), limit.maxMs(), Math::min);
                }
            });
        });
        engine.limited().set(limitsMs, this::committed);
        List<ActorStatus> actors =
                wanted.isEmpty() ? List.of() : Calls.await(() -> engine.statusesOf(recorded::contains));
        List<RpoReport.Alarm> found = new ArrayList<>();
        List<StateRecord> withdrawn = new ArrayList<>();
        wanted.forEach((mirror, one) -> {
            Confirmer confirmer = confirmer(mirror);
            List<Confirmer.Local> local = local(mirror, one.limits(), actors);
            confirmer.round(local.isEmpty() ? null : client(mirror, one.definition()), local, nowMs());
            found.addAll(confirmer.alarms(nowMs()));
            confirmer.witness().retain(one.limits());
            proofs.report(mirror, one.limits(), confirmer);
            confirmer
                    .disproved(one.limits())
                    .forEach((topic, limit) -> withdrawn.add(
                            new StateRecord(new RecordKey.RpoLimit(mirror, topic), limit.withProven(false))));
        });
        if (!withdrawn.isEmpty() && withdrawing.isDone()) {
            LOG.warn(
                    "a source leader does not enforce these RPO limits, so they are no longer in force: {}",
                    withdrawn.stream().map(StateRecord::key).toList());
            withdrawing = parts.writer().write(withdrawn).exceptionally(problem -> {
                LOG.warn("failed to record that RPO limits are not in force; retrying: {}", problem.toString());
                return null;
            });
        }
        alarms.report(found, List.of());
        connections.forEach((mirror, connected) -> {
            if (found.stream()
                    .anyMatch(alarm -> alarm.exceeded() && alarm.mirror().equals(mirror))) {
                connected.source().profile().login().backoff().shorten(LOGIN_RETRY);
            }
        });
        return wanted.isEmpty() ? IDLE : EVERY;
    }

    private void committed(TopicIdPartition partition, LogEnd log) {
        commits.put(partition, log);
        thread.after(LINGER, pushes);
    }

    private @Nullable Duration push() {
        List<Confirmations.Position> positions = new ArrayList<>();
        commits.forEach((partition, log) -> {
            commits.remove(partition, log);
            positions.add(new Confirmations.Position(
                    partition.topicId(), partition.partition(), log.highWatermark(), log.lastEpoch()));
        });
        connections.forEach(
                (mirror, connected) -> confirmer(mirror).push(connected.source().client(), positions, nowMs()));
        return null;
    }

    private static Map<String, Wanted> wanted(StateView view) {
        Map<String, Wanted> wanted = new HashMap<>();
        for (String mirror : view.mirrors()) {
            Map<String, RpoLimit> limits = view.rpoLimits(mirror);
            if (!limits.isEmpty()) {
                wanted.put(mirror, new Wanted(view.mirror(mirror).orElseThrow(), limits));
            }
        }
        return wanted;
    }

    private static List<Confirmer.Local> local(String mirror, Map<String, RpoLimit> limits, List<ActorStatus> actors) {
        List<Confirmer.Local> local = new ArrayList<>();
        for (ActorStatus actor : actors) {
            PartitionId id = actor.partition().id();
            RpoLimit limit =
                    id.mirror().equals(mirror) ? limits.get(actor.partition().topic()) : null;
            if (limit != null
                    && limit.topicId().equals(id.topicId())
                    && actor.state() instanceof PartitionState.Led led
                    && led.core().desired().state() != Desired.STOPPED) {
                // Only a log that is being replicated has been compared with the source (I17).
                Progress progress = actor.state().name() == StateName.MIRRORING && actor.phase() == CopyPhase.COPYING
                        ? actor.progress()
                        : null;
                local.add(new Confirmer.Local(
                        actor.partition().topic(),
                        limit,
                        new Confirmations.Position(
                                id.topicId(),
                                id.partition(),
                                progress == null ? -1 : progress.log().highWatermark(),
                                progress == null ? -1 : progress.log().lastEpoch())));
            }
        }
        return local;
    }

    private Confirmer confirmer(String mirror) {
        return confirmers.computeIfAbsent(
                mirror, key -> new Confirmer(mirror, parts.topic().clusterId(), nowMs()));
    }

    /** Connections follow the mirror's settings and rotated credentials, like those that replicate. */
    private void closeOutdated(Map<String, Wanted> wanted) {
        boolean due = !connections.isEmpty() && nowMs() - profilesReadMs >= PROFILES_MS;
        profilesReadMs = due ? nowMs() : profilesReadMs;
        Map<String, String> digests = due ? sources.digests() : Map.of();
        connections.forEach((mirror, connected) -> {
            Wanted now = wanted.get(mirror);
            String digest = digests.get(connected.config().getOrDefault(SourceSettings.PROFILE, ""));
            if (now == null
                    || !now.definition().config().equals(connected.config())
                    || (digest != null
                            && !digest.equals(connected.source().profile().digest()))) {
                connections.remove(mirror);
                connected.source().close();
            }
        });
    }

    private @Nullable WireClient client(String mirror, RecordValue.Mirror definition) {
        try {
            Connected connected = connections.get(mirror);
            if (connected == null) {
                connected = new Connected(definition.config(), open(mirror, definition));
                connections.put(mirror, connected);
            }
            return connected.source().client();
        } catch (ProfileException | SettingsException | IllegalArgumentException e) {
            confirmer(mirror).warn(String.valueOf(e.getMessage()), nowMs());
            return null;
        }
    }

    private SourceConnection open(String mirror, RecordValue.Mirror definition)
            throws ProfileException, SettingsException {
        return sources.open(mirror, MirrorSettings.parse(definition.config()).source(), definition.sourceClusterId());
    }

    private Optional<RecordValue.Outcome> probe(String mirror, Optional<RecordValue.Mirror> definition) {
        byte[] request = new Confirmations(mirror, parts.topic().clusterId(), List.of()).toBytes();
        try (SourceConnection source =
                open(mirror, definition.orElseThrow(() -> new IllegalArgumentException("the mirror was deleted")))) {
            Set<String> principals = new HashSet<>();
            for (int broker : Calls.await(() -> source.client().metadata(TopicSelection.none()))
                    .brokers()
                    .keySet()) {
                byte[] response = Calls.await(() -> source.client().exchange(broker, Confirmations.TAG, request))
                        .orElseThrow(() -> new IllegalArgumentException(
                                "source broker " + broker + " has no storage bridge that supports RPO limits"));
                principals.add(Confirmations.Receipt.parse(response).principal());
            }
            return parts.done(new RpoOutcome.Probed(principals).details());
        } catch (ProfileException | SettingsException | IllegalArgumentException | NoAnswerException e) {
            return parts.failed(e);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Closes the connections. To be called after the dispatcher is closed. */
    @Override
    public void close() {
        connections.values().forEach(connected -> connected.source().close());
    }
}
