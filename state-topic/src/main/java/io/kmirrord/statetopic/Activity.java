// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

/**
 * The traffic of a mirror partition in the last {@link #WINDOW_MS}, or since its daemon began to replicate it. Negative values are unknown.
 * Immutable.
 *
 * @param written records per second on the source
 * @param copied records per second to the destination
 * @param recordBytes mean size of the records that were replicated last, in their compressed form
 * @param grew whether the source's end offset grew, however slowly
 * @param peak the highest {@code written} that the daemon has measured for at least a minute; it outlasts the window and the source
 */
public record Activity(double written, double copied, double recordBytes, boolean grew, double peak) {
    public static final Activity UNKNOWN = new Activity(-1, -1, -1, false);
    public static final long WINDOW_MS = 5 * 60_000L;

    /** Creates an activity whose peak is unknown. */
    public Activity(double written, double copied, double recordBytes, boolean grew) {
        this(written, copied, recordBytes, grew, -1);
    }

    /** Returns this with the higher of both peaks. */
    Activity after(Activity before) {
        return new Activity(written, copied, recordBytes, grew, Math.max(peak, before.peak));
    }

    /** Returns the figures that remain valid after {@link #WINDOW_MS}. */
    public Activity expired() {
        return new Activity(-1, -1, recordBytes, false, peak);
    }
}
