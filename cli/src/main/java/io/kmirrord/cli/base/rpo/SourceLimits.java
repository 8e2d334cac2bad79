// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** The limits that a source stores for the mirrors of one name. Immutable. */
public record SourceLimits(long highestAttempt, List<Topic> topics) {
    /** A topic, by its name on the source. */
    public record Topic(UUID id, String name, Limit limit) {}

    /**
     * Reads the outcome of a {@link DaemonRequest.RpoRequest} without topics.
     *
     * @throws IllegalArgumentException if it is malformed or was shortened
     */
    public static SourceLimits of(RecordValue.Outcome outcome) {
        RpoOutcome.Listed listed = RpoOutcome.Listed.of(outcome.details());
        return new SourceLimits(
                listed.highestAttempt(),
                listed.topics().stream()
                        .map(one -> new Topic(one.id(), one.name(), Limit.parse(one.limit())))
                        .sorted(Comparator.comparing(Topic::name))
                        .toList());
    }

    /** Returns an attempt above all stored ones, even if this host's clock is wrong. */
    public long nextAttempt(long nowMs) {
        return Math.max(nowMs, highestAttempt + 1);
    }

    /** Returns the topics whose limit is enforced for the mirror on a cluster. */
    public List<Topic> enforced(String destination) {
        return topics.stream()
                .filter(one ->
                        one.limit().isEnforced() && one.limit().destination().equals(destination))
                .toList();
    }
}
