// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordValue;
import java.time.Instant;

/**
 * Applies {@code on.source.shrink} to offsets, ACLs and group configs that vanish on the source, where the destination may have
 * the only other copy (hazards.md#source-data-loss). Immutable; times are wall-clock milliseconds.
 *
 * @param waitMs 0 for no delay, {@link Long#MAX_VALUE} to keep them
 */
public record RemovalDelay(long waitMs) {
    public static final RemovalDelay KEEP = new RemovalDelay(Long.MAX_VALUE);

    /** Operators routinely delete one or two groups or users, also where there are no others. */
    private static final int FEWEST = 3;

    /** Returns the delay of a mirror. Unusable settings remove nothing. */
    public static RemovalDelay of(RecordValue.Mirror definition) {
        return MirrorSettings.usable(definition.config())
                .map(settings -> new RemovalDelay(settings.configs().shrinkWaitMs()))
                .orElse(KEEP);
    }

    /** Returns whether so many of the synced items are gone that it may be an accident. */
    public static boolean isMass(long gone, long synced) {
        return gone >= FEWEST && 2 * gone > synced;
    }

    /** Returns whether items that vanished at a time, by any coordinator's clock, still stay. */
    public boolean keeps(long sinceMs, long nowMs) {
        return Math.max(0, nowMs - sinceMs) < waitMs;
    }

    /** Returns the end of a report about such items. It does not change while they stay. */
    public String text(long sinceMs) {
        String kept = equals(KEEP)
                ? "because of on.source.shrink=keep"
                : "until " + Instant.ofEpochSecond((sinceMs + waitMs) / 1_000)
                        + ", or indefinitely after a stop or with on.source.shrink=keep";
        return "the destination keeps them " + kept
                + "; restore them on the source, or, if the deletion was intended, delete them on the destination";
    }
}
