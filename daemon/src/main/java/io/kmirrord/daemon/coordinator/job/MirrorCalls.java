// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.TieredSupport;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.RefusalCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls that the jobs of a mirror share. They block until the response arrives, and fail as {@link Calls} describes. Thread-safe.
 *
 * @param heartbeats confined to the queue
 * @param proposed the definition of a mirror that is checked before it is created
 */
public record MirrorCalls(
        CoordinatorParts parts,
        MirrorState state,
        SourceCalls source,
        HeartbeatMonitor heartbeats,
        Optional<RecordValue.Mirror> proposed) {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorCalls.class);

    /** For a mirror that exists. */
    public MirrorCalls(CoordinatorParts parts, MirrorState state, SourceCalls source, HeartbeatMonitor heartbeats) {
        this(parts, state, source, heartbeats, Optional.empty());
    }

    private Optional<RecordValue.Mirror> definition(StateView view) {
        return view.mirror(mirror()).or(() -> proposed);
    }

    public String mirror() {
        return state.mirror();
    }

    public long nowMs() {
        return state.nowMs();
    }

    /** Reads the mirror's state; empty if the mirror was deleted. */
    public Optional<MirrorFacts> facts() {
        long now = nowMs();
        return state.readOwn(view -> MirrorFacts.read(view, mirror(), definition(view), now));
    }

    /** Writes the outcome of a request, and fills in the node and time. */
    public void answer(RecordKey.Request key, RecordValue.Outcome outcome) {
        RecordValue.Outcome own = new RecordValue.Outcome(
                outcome.done(), state.completed(outcome.message()), state.nodeId(), nowMs(), outcome.details());
        try {
            state.write(List.of(new StateRecord(new RecordKey.RequestOutcome(mirror(), key.requestId()), own)));
        } catch (NoAnswerException e) {
            LOG.error("mirror {}: failed to write the outcome of {}: {}", mirror(), key, e.getMessage());
        }
    }

    /** Requests the destination's nodes, and the problems of its controllers' storage bridges. */
    public DestinationAccess.Nodes nodes() {
        DestinationAccess.Nodes nodes = parts.destination().nodes();
        Set<Integer> controllers = downNodes().toCheck(nodes).controllers();
        Map<Integer, String> unguarded = parts.controller().check(controllers);
        return new DestinationAccess.Nodes(
                nodes.addresses(), nodes.controllers(), unguarded, nodes.fenced(), nodes.silent());
    }

    public List<Integer> withoutTieredSupport() {
        long now = nowMs();
        return state.readOwn(view -> TieredSupport.missing(view, now));
    }

    /** Returns why the tiered topics that the settings require cannot be created, or null. */
    public @Nullable Refusal checkTieredSupport(MirrorSettings settings) {
        List<Integer> old = settings.configs().createsTiered() ? withoutTieredSupport() : List.of();
        return old.isEmpty()
                ? null
                : new Refusal(
                        RefusalCode.REMOTE_STORAGE_AT_DESTINATION,
                        "the mirror has topic.config.remote.storage.enable=true, but " + TieredSupport.text(old)
                                + ", or remove the setting");
    }

    public DownNodes downNodes() {
        return state.readOwn(view -> DownNodes.read(view, definition(view)));
    }

    public NodeCheck check(DestinationAccess.Nodes nodes) {
        DownNodes down = downNodes();
        long now = parts.nanos().getAsLong();
        return await(() -> CompletableFuture.supplyAsync(
                () -> NodeCheck.of(nodes, down, node -> heartbeats.of(node, now)), parts.queue()::post));
    }
}
