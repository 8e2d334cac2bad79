// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import io.kmirrord.daemon.coordinator.consistent.Clients;
import io.kmirrord.daemon.coordinator.consistent.ConsistentMirror;
import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.readiness.ReadinessJob;
import io.kmirrord.daemon.coordinator.requests.DiffJob;
import io.kmirrord.daemon.coordinator.requests.Promotion;
import io.kmirrord.daemon.coordinator.requests.RepeatedCheck;
import io.kmirrord.daemon.coordinator.requests.SurveyJob;
import io.kmirrord.daemon.coordinator.requests.Surveyor;
import io.kmirrord.daemon.coordinator.requests.Switchover;
import io.kmirrord.daemon.coordinator.requests.SyncNowJob;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.acls.AclSync;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigSync;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.coordinator.topics.AccessCheck;
import io.kmirrord.daemon.coordinator.topics.Claims;
import io.kmirrord.daemon.coordinator.topics.DiscoveryJob;
import io.kmirrord.daemon.coordinator.topics.StartJob;
import io.kmirrord.daemon.coordinator.watch.DrillHolds;
import io.kmirrord.daemon.coordinator.watch.FailbackDeadlines;
import io.kmirrord.daemon.coordinator.watch.FewerReplicas;
import io.kmirrord.daemon.coordinator.watch.InSyncCheck;
import io.kmirrord.daemon.coordinator.watch.LineageWatch;
import io.kmirrord.daemon.coordinator.watch.LocalTopics;
import io.kmirrord.daemon.coordinator.watch.LostBeginnings;
import io.kmirrord.daemon.coordinator.watch.MinInSyncRaise;
import io.kmirrord.daemon.coordinator.watch.MissingUsers;
import io.kmirrord.daemon.coordinator.watch.OrphanedLimits;
import io.kmirrord.daemon.coordinator.watch.PeriodicCheck;
import io.kmirrord.daemon.coordinator.watch.RaisedConfigs;
import io.kmirrord.daemon.coordinator.watch.RepairedTopics;
import io.kmirrord.daemon.coordinator.watch.SourceTombstones;
import io.kmirrord.daemon.coordinator.watch.SourceWrites;
import io.kmirrord.daemon.coordinator.watch.StandbyCheck;
import io.kmirrord.daemon.coordinator.watch.SwitchoverWatch;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.daemon.threads.TaskThread.Task;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecoveryPoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one mirror for as long as the local broker leads its partition of the state topic. Three threads run most of it, one job at a
 * time each: one starts and finds topics, one syncs groups, configs and ACLs, and one promotes and compares. So the group offset sync
 * continues while a start waits for a broker, and an operator gets a response while a sync waits for the source. A fourth watches the
 * destination's topic configs, and never waits for the source. A fifth evaluates the readiness for a disaster, which must not delay a move.
 * Thread-safe; does not block.
 */
final class MirrorLease implements AutoCloseable {
    /** Soon after the lease starts, so that a predecessor's unfinished work continues. */
    private static final Duration FIRST = Duration.ofSeconds(1);

    private final MirrorCalls calls;
    private final TaskThread topics;
    private final TaskThread syncs;
    private final TaskThread questions;
    private final TaskThread drift;
    private final TaskThread precautions;
    private final ReadinessJob readiness;
    private final Task starts;
    private final Task discover;
    private final Task lineage;
    private final Task requests;
    private final Task holds;
    private final SwitchoverWatch switchovers;
    private final DiscoveryJob discovery;
    private final GroupSync groups;
    private final GroupSync shares;
    private final AclSync acls;
    private final InSyncCheck inSync;
    private final StandbyCheck standby;
    private final ConsistentMirror consistent;
    private final Map<String, Rounds> rounds;
    private final Supplier<@Nullable Duration> configCheck;
    private final PeriodicCheck<?> beginnings;
    private final long startedNanos = System.nanoTime();
    /** Confined to the {@code questions} thread, which serves requests. */
    private final Set<RecordKey.Request> served = new HashSet<>();

    MirrorLease(CoordinatorParts parts, String mirror, HeartbeatMonitor heartbeats, Supplier<Clients> clients) {
        MirrorState state = parts.state(mirror);
        SourceCalls source = new SourceCalls(parts.source(), state);
        calls = new MirrorCalls(parts, state, source, heartbeats);
        consistent = new ConsistentMirror(calls, clients, this::discoverSoon);
        topics = new TaskThread("kmirrord-topics-" + mirror, "mirror " + mirror);
        syncs = new TaskThread("kmirrord-sync-" + mirror, "mirror " + mirror);
        questions = new TaskThread("kmirrord-questions-" + mirror, "mirror " + mirror);
        drift = new TaskThread("kmirrord-drift-" + mirror, "mirror " + mirror);
        precautions = new TaskThread("kmirrord-readiness-" + mirror, "mirror " + mirror);
        ConfigSync configs = configSync(calls);
        readiness = new ReadinessJob(calls, configs.replicaDrift());
        groups = new GroupSync(new GroupSync.Parts(
                state,
                () -> source.admin().groups(),
                parts.groups(),
                parts.destination()::topicIds,
                parts.destination()::onlyMarkers,
                parts.configs(),
                parts.commits().apply(GroupType.CONSUMER, mirror),
                GroupType.CONSUMER));
        shares = new GroupSync(new GroupSync.Parts(
                state,
                () -> source.admin().shareGroups(),
                parts.shares(),
                parts.destination()::topicIds,
                parts.destination()::onlyMarkers,
                parts.configs(),
                parts.commits().apply(GroupType.SHARE, mirror),
                GroupType.SHARE));
        acls = new AclSync(state, () -> source.admin().acls(), parts.acls(), parts.stateTopic(), parts.progressTopic());
        rounds = Map.of(
                GroupType.CONSUMER.subject(),
                groups.rounds(),
                GroupType.SHARE.subject(),
                shares.rounds(),
                ConfigSync.SUBJECT,
                configs.rounds(),
                AclSync.SUBJECT,
                acls.rounds());
        LineageWatch watch = new LineageWatch(calls);
        lineage = regular("lineage of topics", watch::run);
        switchovers = new SwitchoverWatch(calls);
        holds = regular("check of switchovers", switchovers::run);
        Claims claims = new Claims(calls, this::wroteTopics);
        discovery = new DiscoveryJob(calls, claims);
        discover = regular("discovery of topics", discovery::run);
        starts = request("requests to start topics", new StartJob(calls, claims, this::discoverSoon)::run);
        requests = request("requests", this::serve);

        questions.soon(requests);
        topics.soon(starts);
        topics.after(FIRST, discover);
        topics.after(FIRST, lineage);
        topics.after(FIRST, holds);
        beginnings = new PeriodicCheck<>(calls, LostBeginnings.SUBJECT, new LostBeginnings(calls));
        standby = new StandbyCheck(calls);
        scheduleChecks();
        inSync = new InSyncCheck(calls);
        topics.after(FIRST, regular("check of in-sync replicas", inSync::run));
        rounds.forEach((subject, sync) -> syncs.after(FIRST, regular("sync of " + subject, sync::next)));
        configCheck = configCheck(configs);
        drift.after(FIRST, request("check of topic configs", configCheck));
        precautions.after(ReadinessJob.TICK, regular("readiness report", readiness::run));
    }

    private void scheduleChecks() {
        topics.after(FIRST, regular("check of access", new AccessCheck(calls)::run));
        topics.after(FIRST, regular("check of the standby", standby::run));
        drift.after(FIRST, regular("min.insync.replicas of open topics", new MinInSyncRaise(calls)::run));
        drift.after(FIRST, regular("compaction holds of drills", new DrillHolds(calls)::run));
        topics.after(FIRST, regular("check of tombstone retention", new SourceTombstones(calls)::run));
        drift.after(FIRST, request("check of failback deadlines", new FailbackDeadlines(calls)::run));
        drift.after(FIRST, regular("raised compaction configs", new RaisedConfigs(calls)::run));
        for (PeriodicCheck<?> check : List.of(
                beginnings,
                new PeriodicCheck<>(calls, FewerReplicas.SUBJECT, new FewerReplicas(calls)),
                new PeriodicCheck<>(calls, RpoEvidence.ORPHANED, new OrphanedLimits(calls)),
                new PeriodicCheck<>(calls, LocalTopics.SUBJECT, new LocalTopics(calls)),
                new PeriodicCheck<>(calls, MissingUsers.SUBJECT, new MissingUsers(calls)),
                new PeriodicCheck<>(calls, SourceWrites.SUBJECT, new SourceWrites(calls)))) {
            topics.after(FIRST, regular("check of " + check.subject(), check::run));
        }
    }

    private static ConfigSync configSync(MirrorCalls calls) {
        return new ConfigSync(
                calls.state(),
                () -> calls.source().admin().configs(),
                calls.source()::formerMirrors,
                calls.parts().configs(),
                calls.parts().destination()::topicIds,
                calls.parts().destination()::replicaConfigs,
                new RepairedTopics(calls)::complete);
    }

    private Supplier<@Nullable Duration> configCheck(ConfigSync configs) {
        Task early = regular("sync of " + ConfigSync.SUBJECT, once(configs.rounds()::next));
        return () -> configs.drift().next(() -> syncs.soon(early));
    }

    /** Ends the lease: no job continues beyond the call that it waits for. */
    @Override
    public void close() {
        topics.close();
        syncs.close();
        questions.close();
        drift.close();
        precautions.close();
        consistent.close();
        groups.close();
        shares.close();
    }

    /** Ends the lease of a mirror that was deleted. */
    void discard() {
        close();
        consistent.discard();
    }

    private Task request(String name, Supplier<@Nullable Duration> work) {
        return new Task(name, true, calls.parts().backoff(), work);
    }

    private Task regular(String name, Supplier<@Nullable Duration> work) {
        return new Task(name, false, DiscoveryJob.backoff(calls.parts().timing().discovery()), work);
    }

    /** Checks for requests to start topics. */
    void starts() {
        calls.source().requested();
        topics.soon(starts);
    }

    /** Checks for other requests. */
    void requests() {
        calls.source().requested();
        questions.soon(requests);
    }

    /** Checks what the mirror needs for a consistent failover. */
    void consistency() {
        consistent.supervise();
    }

    private void discoverSoon() {
        topics.soon(discover);
    }

    /** Records the lineage soon, so that a start that would close a ring of mirrors finds it. */
    private void wroteTopics() {
        topics.soon(lineage);
    }

    private @Nullable Duration serve() {
        long now = calls.nowMs();
        Map<RecordKey.Request, DaemonRequest> open =
                calls.state().readOwn(view -> view.openRequests(calls.mirror(), now));
        served.retainAll(open.keySet());
        open.forEach((key, request) -> {
            if (request instanceof DaemonRequest.CoordinatorRequest requested && served.add(key)) {
                serve(key, requested);
            }
        });
        return null;
    }

    private void serve(RecordKey.Request key, DaemonRequest.CoordinatorRequest request) {
        switch (request) {
            case DaemonRequest.PromotionCheck it -> checkPromotion(key, it);
            case DaemonRequest.SwitchoverCheck it -> checkSwitchover(key, it);
            case DaemonRequest.SyncRequest _ -> syncNow(key);
            case DaemonRequest.DiffRequest it ->
                questions.soon(request("comparison", once(new DiffJob(calls, groups, acls, key, it)::run)));
            case DaemonRequest.SurveyRequest it -> survey(key, it);
            case DaemonRequest.ConsistentFailover it -> consistent.serve(key, it.scoped());
            case DaemonRequest.ScopedFailover it -> consistent.serve(key, it);
            case DaemonRequest.ReadinessRequest it ->
                precautions.soon(request("readiness report", once(() -> readiness.serve(key, it))));
        }
    }

    private void checkPromotion(RecordKey.Request key, DaemonRequest.PromotionCheck request) {
        Surveyor surveyor = new Surveyor(calls, this::discoverNow);
        Promotion promotion = new Promotion(surveyor, List.of(groups, shares), settings(), request);
        questions.soon(request("promotion", new RepeatedCheck(calls, key, request.expiresMs(), promotion)::run));
    }

    private void checkSwitchover(RecordKey.Request key, DaemonRequest.SwitchoverCheck request) {
        switchovers.expect();
        topics.soon(holds);
        Switchover switchover =
                new Switchover(new Surveyor(calls, this::discoverNow), List.of(groups, shares), settings(), request);
        questions.soon(request("switchover", new RepeatedCheck(calls, key, request.expiresMs(), switchover)::run));
    }

    private void syncNow(RecordKey.Request key) {
        SyncNowJob answer = new SyncNowJob(calls, key);
        questions.soon(request("sync", once(() -> {
            if (!answer.answerIfLost()) {
                discoverAndSync(answer);
            }
        })));
    }

    private void discoverAndSync(SyncNowJob answer) {
        Map<String, Rounds> all = new HashMap<>(rounds);
        all.put(LostBeginnings.SUBJECT, new LostBeginnings(calls).rounds());
        topics.soon(request("discovery of topics", once(() -> {
            answer.discover(discovery);
            topics.after(discovery.next(), discover);
            syncs.soon(request("sync", once(() -> answer.sync(all))));
        })));
    }

    private void survey(RecordKey.Request key, DaemonRequest.SurveyRequest request) {
        SurveyJob survey = new SurveyJob(new Surveyor(calls, this::discoverNow), this::checkNow, key, request);
        questions.soon(request("survey", once(survey::run)));
    }

    private List<Rounds> settings() {
        return Stream.of(ConfigSync.SUBJECT, AclSync.SUBJECT).map(rounds::get).toList();
    }

    /** Runs a discovery that starts after this call. */
    private CompletableFuture<DiscoveryJob.Found> discoverNow() {
        return CompletableFuture.supplyAsync(
                () -> {
                    DiscoveryJob.Found found = discovery.discover();
                    topics.after(discovery.next(), discover);
                    return found;
                },
                work -> topics.soon(request("discovery of topics", once(work))));
    }

    /** Runs checks of the destination's topic configs and log start offsets that start after this call. */
    private CompletableFuture<Void> checkNow() {
        return CompletableFuture.allOf(
                CompletableFuture.supplyAsync(
                        configCheck, work -> drift.soon(request("check of topic configs", once(work)))),
                CompletableFuture.runAsync(
                        beginnings::run, work -> topics.soon(request("check of " + beginnings.subject(), once(work)))));
    }

    private static Supplier<@Nullable Duration> once(Runnable work) {
        return () -> {
            work.run();
            return null;
        };
    }

    /** Returns when discovery and each sync last succeeded. */
    Coordinated coordinated() {
        Map<String, Coordinated.Round> last = new HashMap<>();
        last.put(Coordinated.DISCOVERY, discovery.lastSuccess());
        rounds.forEach((subject, sync) -> last.put(subject, sync.lastSuccess()));
        consistent.lastSearch().ifPresent(search -> last.put(RecoveryPoint.SUBJECT, search));
        return new Coordinated(
                Duration.ofNanos(System.nanoTime() - startedNanos).toMillis(),
                last,
                consistent.pointAgeMs(),
                readiness.summary());
    }

    /** Returns the findings about the ISR of the mirror partitions. */
    List<Finding> inSync() {
        return inSync.findings();
    }

    /** Returns the number of failed-over topics without a standby; -1 if it is not known yet. */
    int withoutStandby() {
        return standby.withoutStandby();
    }

    /** Progress of the syncs of group offsets. */
    GroupSync.Status groups() {
        return groups.status().and(shares.status());
    }
}
