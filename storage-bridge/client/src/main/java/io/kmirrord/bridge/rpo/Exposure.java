// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.rpo;

/**
 * The part of its limit that a partition has used, or the worst of several partitions. Immutable.
 *
 * @param ageMs the destination has every record that is older than this; -1 if no leader knows such a time
 * @param waitingMs for how long a new leader has waited for the confirmation that opens it; negative if none waits
 */
public record Exposure(long ageMs, long waitingMs) {
    public static final Exposure NONE = new Exposure(-1, -1);

    /** The exposure of a leader that has released its limit automatically. */
    public static final Exposure RELEASED = new Exposure(-1, -2);

    /** Every election closes a partition briefly, which is not worth an alert. */
    private static final long ELECTION_MS = 10_000;

    public Exposure worst(Exposure other) {
        long longestMs = Math.max(waitingMs, other.waitingMs);
        return new Exposure(
                Math.max(ageMs, other.ageMs), longestMs < 0 ? Math.min(waitingMs, other.waitingMs) : longestMs);
    }

    public boolean isReleased() {
        return waitingMs == RELEASED.waitingMs;
    }

    /** Returns the exposure after the given time passes without a confirmation. */
    public Exposure after(long ms) {
        return new Exposure(ageMs < 0 ? -1 : ageMs + ms, waitingMs < 0 ? waitingMs : waitingMs + ms);
    }

    /** Returns whether writes are rejected for another reason than a recent election. */
    public boolean exceeds(long maxMs) {
        return ageMs >= Limit.windowMs(maxMs) || waitingMs >= ELECTION_MS;
    }

    /** Returns whether at least half of a limit is used. */
    public boolean nears(long maxMs) {
        return ageMs >= Limit.windowMs(maxMs) / 2 || exceeds(maxMs);
    }
}
