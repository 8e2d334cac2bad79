// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.heartbeat.HeartbeatMonitor;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Previews the first start of a mirror for a check, which any daemon can run, even before the mirror is created. Writes
 * nothing. Blocks.
 */
public final class StartCheck {
    private static final List<String> EVERY_TOPIC = List.of(".*");
    private static final int SAMPLE = 200;

    private final MirrorCalls calls;
    private final RecordKey.Request key;
    private final DaemonRequest.CheckRequest request;

    /** @param listing and {@code admin} come from the check's own connection, because a new mirror has no other */
    public StartCheck(
            CoordinatorParts parts,
            HeartbeatMonitor heartbeats,
            RecordKey.Request key,
            DaemonRequest.CheckRequest request,
            SourceListing listing,
            SourceAdmin admin) {
        MirrorState state = new MirrorState(
                parts.topic(),
                parts.writer(),
                key.mirror(),
                parts.nodeId(),
                parts.nowMs(),
                () -> Optional.of(admin.grantee()));
        SourceCalls source = new SourceCalls(parts.source(), state, () -> listing, () -> admin);
        RecordValue.Mirror proposed =
                Editions.created(request.config(), request.includes(), request.excludes(), 0, state.nowMs());
        this.calls = new MirrorCalls(parts, state, source, heartbeats, Optional.of(proposed));
        this.key = key;
        this.request = request;
    }

    /** Returns whether the start would succeed. */
    public CheckOutcome.Start run() {
        try {
            return result(preview());
        } catch (NoAnswerException e) {
            return rejected(
                    RefusalCode.DESTINATION_UNREADABLE.name(), "the destination checks failed: " + e.getMessage());
        }
    }

    private CheckOutcome.Start result(RecordValue.Outcome preview) {
        String code =
                Objects.requireNonNullElse(Rejection.of(preview.details()).code(), RefusalCode.NOT_CREATED.name());
        if (!preview.done()) {
            return rejected(code, "the start would be rejected: " + preview.message());
        }
        PreviewOutcome response = PreviewOutcome.of(preview.details());
        if (!response.refused().isEmpty()) {
            return rejected(
                    code, "the start would leave out " + response.refused().stored() + ": " + preview.message());
        }
        String untested = response.untested().isEmpty()
                ? ""
                : "the creation of " + response.untested().stored()
                        + " was not tested, because the start would first delete an empty topic of that name";
        return new CheckOutcome.Accepted(
                untested, response.retention().isEmpty() ? sampledRetention() : response.retention());
    }

    /** A mirror without patterns starts no topic yet, so some of the source's topics show its defaults. */
    private String sampledRetention() {
        Optional<MirrorSettings> settings = MirrorSettings.usable(request.config());
        if (!request.includes().isEmpty() || settings.isEmpty()) {
            return "";
        }
        List<SourceTopic> sample = SourceTopics.of(calls.source().allTopics()).topics().values().stream()
                .sorted(Comparator.comparing(SourceTopic::name))
                .limit(SAMPLE)
                .toList();
        return SourceConfigs.read(calls, settings.get().configs(), sample).retention();
    }

    private CheckOutcome.Start rejected(String code, String why) {
        return new CheckOutcome.Rejected(code, calls.state().completed(why));
    }

    private RecordValue.Outcome preview() {
        StartJob job = new StartJob(calls, new Claims(calls, () -> {}), () -> {});
        while (true) {
            MirrorFacts facts = calls.facts().orElseThrow();
            RecordValue.Outcome outcome = job.outcome(key, facts.withOnly(key, start(facts)));
            if (outcome != null) {
                return outcome;
            }
            Calls.pause(StartJob.CHECK_AGAIN);
        }
    }

    private DaemonRequest.StartPreview start(MirrorFacts facts) {
        // Without patterns, a start that excludes every topic still tests the nodes and the producer ids.
        List<String> patterns = facts.definition().includes().isEmpty() ? EVERY_TOPIC : List.of();
        long generation = Math.max(calls.nowMs(), facts.highestGeneration() + 1);
        return new DaemonRequest.StartPreview(
                new DaemonRequest.StartRequest(
                        patterns,
                        patterns,
                        generation,
                        false,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        request.expiresMs()),
                request.expiresMs());
    }
}
