// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves requests to check a source from this host, one after the other, on a thread of its own.
 *
 * @param unlessLost fails if the source of a mirror is known to be lost
 * @param nowMs wall clock
 */
public record SourceChecks(
        SourceClients sources,
        Starts starts,
        DaemonPermissions permissions,
        Function<String, CompletableFuture<?>> unlessLost,
        LongSupplier nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(SourceChecks.class);
    private static final String UNWRITTEN = "mirror {}: failed to write the outcome of a check: {}";

    /** Tests a start on the destination, once the source has passed. */
    public interface Starts {
        /** Blocks. */
        CheckOutcome.Start check(
                RecordKey.Request key, DaemonRequest.CheckRequest request, SourceListing listing, SourceAdmin admin);
    }

    /** Starts the thread, which ends with the dispatcher. Does not block. */
    public void start(NodeRequests requests) {
        TaskThread thread = new TaskThread("kmirrord-check", "source check");
        requests.serve(DaemonRequest.CheckRequest.class, thread, UNWRITTEN, (view, key, request) -> {
            String clusterId = view.mirror(key.mirror())
                    .map(RecordValue.Mirror::sourceClusterId)
                    .orElse(null);
            Set<String> running = view.topics(key.mirror()).values().stream()
                    .filter(topic -> topic.state() != Desired.STOPPED)
                    .map(StateView.DesiredTopic::topic)
                    .collect(Collectors.toSet());
            // A request can name another source than the mirror has.
            boolean own = view.mirror(key.mirror())
                    .filter(mirror -> mirror.config().equals(request.config()))
                    .isPresent();
            return () -> Optional.of(answer(
                    key,
                    request,
                    clusterId,
                    running,
                    own ? unlessLost.apply(key.mirror()) : CompletableFuture.completedFuture(null)));
        });
    }

    private RecordValue.Outcome answer(
            RecordKey.Request key,
            DaemonRequest.CheckRequest request,
            @Nullable String clusterId,
            Set<String> running,
            CompletableFuture<?> notLost) {
        AtomicReference<CheckOutcome.Start> start = new AtomicReference<>();
        Findings findings = check(key.mirror(), request, clusterId, running, notLost, (listing, admin) -> {
            if (request.start()) {
                start.set(starts.check(key, request, listing, admin));
            }
        });
        CheckOutcome response = findings.response(Optional.ofNullable(start.get()));
        boolean usable = response.problems().isEmpty();
        LOG.info("mirror {}: its source was checked: {}", key.mirror(), findings.text());
        return new RecordValue.Outcome(
                usable, findings.text(), request.nodeId(), nowMs.getAsLong(), response.details());
    }

    private Findings check(
            String mirror,
            DaemonRequest.CheckRequest request,
            @Nullable String clusterId,
            Set<String> running,
            CompletableFuture<?> notLost,
            BiConsumer<SourceListing, SourceAdmin> passed) {
        try {
            return new SourceCheck(
                            sources,
                            permissions,
                            MirrorSettings.parse(request.config()),
                            TopicPatterns.parse(request.includes()),
                            TopicPatterns.parse(request.excludes()))
                    .run(mirror, clusterId, running, notLost, passed);
        } catch (SettingsException | BadPatternException e) {
            Findings findings = new Findings();
            findings.add(
                    "settings",
                    String.valueOf(e.getMessage()),
                    "correct the mirror's settings with `mirrorctl config`");
            return findings;
        }
    }
}
