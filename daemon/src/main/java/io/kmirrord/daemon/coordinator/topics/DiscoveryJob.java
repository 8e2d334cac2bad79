// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.NameConflicts;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.LastSuccess;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Discovers topics that were created or deleted on the source, or deleted on the destination. Reports the topics that it skips. Confined to
 * one thread; blocks. One instance per lease.
 */
public final class DiscoveryJob {
    /** The first retry backoff. It doubles up to the discovery interval. */
    private static final Duration SOONEST = Duration.ofSeconds(1);

    private final MirrorCalls calls;
    private final Claims claims;
    private final DiscoveryNotes notes;
    private final ReportWriter reports;
    private final MissingRecords missing;
    private final Duration interval;
    private final Backoff backoff;
    private final LastSuccess success = new LastSuccess();
    private int incomplete;

    /**
     * Result of one discovery. Immutable.
     *
     * @param started topics that are new
     * @param grown topics that have more partitions now
     * @param stopped topics that were deleted on the source
     * @param skipped topics that were skipped, with reasons
     */
    public record Found(List<String> started, List<String> grown, List<String> stopped, List<Skipped> skipped) {
        static final Found NOTHING = new Found(List.of(), List.of(), List.of(), List.of());

        /** Returns why the discovery itself failed. Topics that only wait for a node were found, and are no failure. */
        public List<Skipped> failures() {
            return skipped.stream()
                    .filter(one -> one.kind().equals("mirror"))
                    .filter(one -> !one.reason().equals(RefusalCode.NODES_UNKNOWN.name()))
                    .toList();
        }
    }

    public DiscoveryJob(MirrorCalls calls, Claims claims) {
        this.calls = calls;
        this.claims = claims;
        this.missing = new MissingRecords(calls);
        this.notes = new DiscoveryNotes(calls.mirror());
        this.reports = new ReportWriter(calls.state(), SyncReports.TOPICS);
        this.interval = calls.parts().timing().discovery();
        this.backoff = backoff(interval);
    }

    /** Returns the retry backoff of a periodic task. */
    public static Backoff backoff(Duration interval) {
        return new Backoff(interval.compareTo(SOONEST) < 0 ? interval : SOONEST, interval);
    }

    /** Runs one discovery; returns the time until the next one. That time is short while a retry may succeed soon. */
    public Duration run() {
        discover();
        return next();
    }

    /** Returns the delay between the last discovery and the next one. */
    public Duration next() {
        return incomplete == 0 ? interval : backoff.delay(incomplete, ThreadLocalRandom.current());
    }

    /** Returns the age of the last discovery that covered all topics. Thread-safe; does not block. */
    public Coordinated.Round lastSuccess() {
        return success.round(interval);
    }

    /** Reads both clusters, plans, and applies the plan. */
    public Found discover() {
        long startedNanos = System.nanoTime();
        notes.begin();
        MirrorFacts facts = calls.facts()
                .orElseThrow(() -> new NoAnswerException("mirror '" + calls.mirror() + "' does not exist"));
        Found found = Found.NOTHING;
        boolean failed = false;
        if (!noneDesired(facts)) {
            try {
                found = follow(facts);
            } catch (RefusedException e) {
                notes.whole(e.refusal());
                failed = true;
            }
        }
        claims.retries().problems().forEach((topic, why) -> {
            DesiredTopic own = facts.own().get(topic);
            if (own == null) {
                return;
            }
            if (own.state() == Desired.STOPPED
                    || (own.topicId() != null && facts.withState().contains(own.topicId()))) {
                // A creation whose response was lost can have succeeded. The plan reports a topic that was deleted
                // again, and a stopped one until it is excluded.
                claims.retries().forget(topic);
            } else {
                notes.topic(topic, Refusal.topic(RefusalCode.NOT_CREATED, topic, "was never created: " + why));
            }
        });
        incomplete = notes.passing() ? incomplete + 1 : 0;
        List<Skipped> skipped = notes.end();
        Optional<Skipped> whole =
                skipped.stream().filter(one -> one.kind().equals("mirror")).findFirst();
        if (failed && whole.isPresent()) {
            // Topics that were missing are still missing, and a failover after the loss of the source must name them.
            reports.failed(facts.reports(), whole.get());
        } else {
            reports.skipped(facts.reports(), missing.counted(skipped));
        }
        if (whole.isEmpty()) {
            success.started(startedNanos);
        }
        return new Found(found.started(), found.grown(), found.stopped(), skipped);
    }

    private static boolean noneDesired(MirrorFacts facts) {
        return !DiscoveryPlan.awaitsFirst(facts)
                && facts.own().values().stream().allMatch(own -> own.desired().state() == Desired.STOPPED);
    }

    private Found follow(MirrorFacts stored) {
        SourceTopics source = askSource(stored).mirroredBy(stored.own());
        MirrorFacts facts = stored.withoutReplaced(source);
        StartScope scope;
        MirrorSettings settings;
        try {
            scope = StartScope.followed(facts.definition());
            settings = MirrorSettings.parse(facts.definition().config());
        } catch (IllegalArgumentException e) {
            throw new RefusedException(RefusalCode.BAD_PATTERN, String.valueOf(e.getMessage()));
        } catch (SettingsException e) {
            throw new RefusedException(RefusalCode.BAD_SETTINGS, String.join("; ", e.problems()));
        }
        source = withoutConflicts(facts, source, scope);
        Set<String> names = new TreeSet<>(facts.own().keySet());
        scope.topics(source).forEach(topic -> names.add(topic.name()));
        DestinationAccess.Described destination = describe(names);
        missing.compare(facts, source, destination);
        DiscoveryPlan plan = DiscoveryPlan.of(
                withoutExcludedClaims(facts, scope, destination), settings, scope, source, destination);
        plan.refused().forEach((topic, why) -> {
            // The conflicting topic may be one that was promoted, which the usual advice would replace.
            DesiredTopic former =
                    facts.own().containsKey(topic) ? null : stored.own().get(topic);
            notes.topic(
                    topic,
                    former != null && why.code() == RefusalCode.EXISTS_AT_DESTINATION
                            ? TopicIdentity.recreated(former).withCode(why.code())
                            : why);
        });
        return new DiscoveryWrites(calls, claims, notes, facts, settings, plan).run();
    }

    private MirrorFacts withoutExcludedClaims(
            MirrorFacts facts, StartScope scope, DestinationAccess.Described destination) {
        try {
            Set<String> withdrawn = claims.withdrawExcluded(facts, scope, destination);
            return facts.without(own -> withdrawn.contains(own.topic()));
        } catch (NoAnswerException e) {
            throw new RefusedException(RefusalCode.STATE_NOT_WRITTEN, String.valueOf(e.getMessage()));
        }
    }

    private SourceTopics askSource(MirrorFacts facts) {
        SourceTopics source;
        try {
            source = SourceTopics.of(calls.source().allTopics());
        } catch (NoAnswerException e) {
            throw new RefusedException(
                    WireException.lacksIssuer(e.reason())
                            ? RefusalCode.SOURCE_AUTHENTICATION_UNAVAILABLE
                            : RefusalCode.SOURCE_UNREACHABLE,
                    "cannot list the source's topics: " + e.getMessage());
        }
        String known = facts.definition().sourceClusterId();
        if (known != null && !known.equals(source.clusterId())) {
            throw new RefusedException(
                    RefusalCode.SOURCE_OTHER_CLUSTER,
                    "the source reports cluster id " + source.clusterId() + "; expected: " + known
                            + ". No topics are added from that cluster");
        }
        return source;
    }

    private SourceTopics withoutConflicts(MirrorFacts facts, SourceTopics source, StartScope scope) {
        try {
            return NameConflicts.withoutNew(calls, facts, source, scope::means);
        } catch (NoAnswerException e) {
            throw new RefusedException(RefusalCode.DESTINATION_UNREADABLE, String.valueOf(e.getMessage()));
        }
    }

    private DestinationAccess.Described describe(Set<String> names) {
        try {
            return calls.parts().destination().describe(names);
        } catch (NoAnswerException e) {
            throw new RefusedException(
                    RefusalCode.DESTINATION_UNREADABLE, "cannot describe the destination's topics: " + e.getMessage());
        }
    }
}
