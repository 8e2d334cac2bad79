// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.List;
import java.util.Objects;

/**
 * The spans of one recording. Confined to one thread.
 *
 * @param spans in order, without a lost round between them; at least one
 * @param newest the round of the last span's base
 */
public record Outline(List<Span> spans, Round newest) {
    public Outline {
        spans = List.copyOf(spans);
    }

    public Span last() {
        return spans.getLast();
    }

    /** Returns {@link Round.Checkpoint#series}. A recording of release 0.2.0 is a series of its own. */
    public String series() {
        Round.Checkpoint checkpoint = base().checkpoint();
        return checkpoint == null ? last().id().toString() : checkpoint.series();
    }

    public Round.Base base() {
        return Objects.requireNonNull(newest.base());
    }
}
