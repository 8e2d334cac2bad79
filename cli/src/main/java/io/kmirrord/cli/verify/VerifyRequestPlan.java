// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.OpenRequests;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.VerifySettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Request to the daemons to compare mirror partitions with their source. This is not an operation, because it changes nothing.
 *
 * @param patterns which topics; empty: all of the mirror
 * @param bytesPerSecond that each daemon may read from the source; empty: as the mirror's settings say
 * @param atMs wall clock of the daemons' hosts
 */
public record VerifyRequestPlan(String mirror, TopicPatterns patterns, Optional<Long> bytesPerSecond, long atMs) {
    /** A comparison of a large mirror takes days. */
    private static final long EXPIRES_MS = Duration.ofDays(30).toMillis();

    /**
     * Returns the record of the request.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES
     */
    public StateRecord decide(StateView view, Stamp stamp) {
        var definition = MirrorSnapshot.definition(view, mirror);
        var topics = view.topics(mirror).keySet();
        var unmatched = patterns.unmatchedBy(topics);
        if (!unmatched.isEmpty()) {
            throw CliError.NO_TOPIC_MATCHES.with(mirror, String.join(", ", unmatched), Texts.some(topics));
        }
        var settings = MirrorSettings.usable(definition.config())
                .map(MirrorSettings::verify)
                .orElse(VerifySettings.NEVER);
        return new StateRecord(
                new RecordKey.Request(mirror, stamp.operationId()),
                new DaemonRequest.VerifyRequest(
                        patterns.texts(), bytesPerSecond.orElse(settings.bytesPerSecond()), atMs, atMs + EXPIRES_MS));
    }

    /**
     * Returns the records that cancel every requested comparison of a mirror.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR
     */
    public static List<StateRecord> withdrawn(StateView view, String mirror, long nowMs) {
        var _ = MirrorSnapshot.definition(view, mirror);
        return view.openRequests(mirror, nowMs).entrySet().stream()
                .filter(request -> request.getValue() instanceof DaemonRequest.VerifyRequest)
                .map(request -> OpenRequests.tombstone(request.getKey()))
                .toList();
    }
}
