// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.partition.ActorStatus;
import io.kmirrord.daemon.datapath.partition.NodeWatch;
import io.kmirrord.daemon.datapath.verify.VerifyFigures;
import io.kmirrord.daemon.node.monitoring.metrics.DaemonSnapshot;
import io.kmirrord.daemon.node.monitoring.metrics.MetricsSource;
import io.kmirrord.daemon.node.monitoring.metrics.PartitionRow;
import io.kmirrord.daemon.node.rehearsal.Rehearser;
import io.kmirrord.daemon.node.writable.Activities;
import io.kmirrord.daemon.node.writable.Activity;
import io.kmirrord.daemon.node.writable.MirrorSelector;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.ClientCertificate;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** State of a daemon, from its start on. Thread-safe. */
public final class DaemonStatus implements MetricsSource {
    private final long fetchLimit;
    private final FetchPace pace;
    private final NettyResources network;
    private volatile Optional<ClientCertificate> certificate;
    private volatile @Nullable NodeWatch watch;
    private volatile Response.@Nullable Hello hello;
    private volatile @Nullable StateTopic topic;
    private volatile String topicProblem = "not opened yet";
    private volatile boolean topicAbsent;
    private volatile @Nullable Activities activities;
    private volatile Supplier<CompletableFuture<List<ActorStatus>>> actors =
            () -> CompletableFuture.completedFuture(List.of());
    private volatile Supplier<CompletableFuture<List<DaemonSnapshot.Ownership>>> ownership =
            () -> CompletableFuture.completedFuture(List.of());

    private volatile Supplier<Map<String, ClientCertificate>> ofSources = Map::of;

    private volatile Supplier<List<String>> sourceNotes = List::of;
    private volatile Supplier<Map<String, Double>> rpoUsed = Map::of;
    private volatile Supplier<Rehearsal> rehearsal = () -> Rehearsal.NONE;
    private volatile Supplier<Response.BridgeState> bridgeState = () -> Response.BridgeState.UNKNOWN;
    private volatile List<String> directoryProblems = List.of();

    /** @param certificate that is presented to the destination */
    public DaemonStatus(
            long fetchLimit, FetchPace pace, NettyResources network, Optional<ClientCertificate> certificate) {
        this.pace = pace;
        this.fetchLimit = fetchLimit;
        this.network = network;
        this.certificate = certificate;
    }

    public void certificate(Optional<ClientCertificate> reloaded) {
        certificate = reloaded;
    }

    public void watching(NodeWatch present) {
        watch = present;
    }

    public void greeted(Response.Hello answer) {
        hello = answer;
    }

    public void topicProblem(String text, boolean absent) {
        topicProblem = text;
        topicAbsent = absent;
    }

    public void activities(Activities present) {
        activities = present;
    }

    @Override
    public CompletableFuture<Activity> activity(MirrorSelector mirror) {
        Activities present = activities;
        if (present != null) {
            return present.of(mirror);
        }
        return topicAbsent
                ? CompletableFuture.completedFuture(Activity.NONE)
                : CompletableFuture.failedFuture(new IllegalStateException("state topic not healthy: " + topicProblem));
    }

    public void running(
            StateTopic opened,
            Supplier<CompletableFuture<List<ActorStatus>>> acting,
            Supplier<CompletableFuture<List<DaemonSnapshot.Ownership>>> owned,
            Supplier<Map<String, ClientCertificate>> certificatesByProfile) {
        ofSources = certificatesByProfile;
        topic = opened;
        actors = acting;
        ownership = owned;
    }

    public void sourceNotes(Supplier<List<String>> current) {
        sourceNotes = current;
    }

    public void rehearsal(Supplier<Rehearsal> current) {
        rehearsal = current;
    }

    @Override
    public List<String> faults() {
        return rehearsal.get().faults().stream()
                .filter(Rehearsal.Fault::lasting)
                .map(Rehearser::explained)
                .distinct()
                .toList();
    }

    public void bridgeState(Supplier<Response.BridgeState> current) {
        bridgeState = current;
    }

    public void rpoUsed(Supplier<Map<String, Double>> current) {
        rpoUsed = current;
    }

    public void directoryProblems(List<String> atStartup) {
        directoryProblems = List.copyOf(atStartup);
    }

    @Override
    public List<String> notes() {
        return Stream.concat(directoryProblems.stream(), sourceNotes.get().stream())
                .toList();
    }

    @Override
    public CompletionStage<DaemonSnapshot> snapshot() {
        return actors.get()
                .thenCompose(this::led)
                .thenCombine(
                        ownership.get(),
                        (led, owned) -> new DaemonSnapshot(
                                led.rows(),
                                owned,
                                new DaemonSnapshot.FetchMemory(network.budget().reservedBytes(), fetchLimit),
                                pace.status(),
                                bridge(),
                                stateTopic(),
                                certificates(),
                                led.findings(),
                                rpoUsed.get()));
    }

    private Map<String, ClientCertificate> certificates() {
        Map<String, ClientCertificate> all = new HashMap<>();
        certificate.ifPresent(own -> all.put("destination", own));
        ofSources.get().forEach((profile, own) -> all.put("source " + profile, own));
        return all;
    }

    private record Led(List<PartitionRow> rows, Map<String, List<Finding>> findings) {}

    private record Stored(
            Map<PartitionId, PartitionRow.Verified> verified,
            Map<String, Evidence> evidence,
            Map<String, List<Finding>> ofNode) {
        static final Stored NONE = new Stored(Map.of(), Map.of(), Map.of());

        static Stored read(StateView view, List<ActorStatus> statuses, int nodeId, Rehearsal rehearsal, long nowMs) {
            Map<PartitionId, PartitionRow.Verified> verified = VerifyFigures.of(view, ActorStatus.ids(statuses), nowMs);
            return new Stored(
                    verified,
                    DaemonFindings.evidence(view, statuses, verified, nowMs),
                    DaemonFindings.ofNode(view, nodeId, rehearsal));
        }

        Map<String, List<Finding>> findings(long nowMs) {
            Map<String, List<Finding>> all = new HashMap<>(DaemonFindings.ofPartitions(evidence, nowMs));
            ofNode.forEach((mirror, more) -> all.merge(
                    mirror,
                    more,
                    (one, two) -> Stream.concat(one.stream(), two.stream()).toList()));
            return all;
        }
    }

    /** Returns the partitions with their recorded states; no state is known if the state topic is lost. */
    private CompletableFuture<Led> led(List<ActorStatus> statuses) {
        StateTopic present = topic;
        long nowMs = System.currentTimeMillis();
        Response.Hello greeting = hello;
        int nodeId = greeting == null ? -1 : greeting.nodeId();
        CompletableFuture<Stored> read = present == null
                ? CompletableFuture.completedFuture(Stored.NONE)
                : present.read(view -> Stored.read(view, statuses, nodeId, rehearsal.get(), nowMs))
                        .exceptionally(lost -> Stored.NONE);
        return read.thenApply(stored -> new Led(
                statuses.stream()
                        .map(actor -> row(
                                actor,
                                stored.verified().getOrDefault(actor.partition().id(), PartitionRow.Verified.NEVER)))
                        .toList(),
                stored.findings(nowMs)));
    }

    private static PartitionRow row(ActorStatus actor, PartitionRow.Verified verified) {
        return new PartitionRow(
                actor.partition().id().mirror(),
                actor.partition().topic(),
                actor.partition().id().partition(),
                actor.state().name(),
                actor.lag(),
                actor.lagMs(),
                actor.sourceAwaySinceMs() < 0 ? 0 : Math.max(0, System.currentTimeMillis() - actor.sourceAwaySinceMs()),
                verified);
    }

    private DaemonSnapshot.BridgeHealth bridge() {
        NodeWatch present = watch;
        Response.Hello answer = hello;
        // The node is watched once the state topic is open, and that topic does not exist before the first mirror.
        boolean connected = present == null ? answer != null : present.isConnected();
        boolean linked = answer != null && answer.adapter() != null && answer.fenceInstalled();
        String problem = answer == null
                ? "the storage bridge has not responded yet"
                : !linked ? "not linked: " + answer.linkProblems() : connected ? "" : "the connection was lost";
        return new DaemonSnapshot.BridgeHealth(connected, linked, problem, bridgeState.get());
    }

    private DaemonSnapshot.StateTopicHealth stateTopic() {
        StateTopic present = topic;
        if (present == null) {
            return new DaemonSnapshot.StateTopicHealth(false, topicProblem, 0);
        }
        Health health = present.health();
        return new DaemonSnapshot.StateTopicHealth(
                health.state() == Health.State.HEALTHY,
                health.text(),
                present.stats().unreadable());
    }
}
