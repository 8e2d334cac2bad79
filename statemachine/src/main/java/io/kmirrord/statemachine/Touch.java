// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Degrees to which a generation has changed the log of a partition so far. Never moves backwards within a generation. */
public enum Touch {
    /** Nothing: every local record and every local transaction is still there. */
    UNTOUCHED,
    /** A truncation was started; the log is not yet known to be a prefix of the source's. */
    CUT,
    /** The log is a prefix of the source's and may have grown by its batches. */
    MIRRORED
}
