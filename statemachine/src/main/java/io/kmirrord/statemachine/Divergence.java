// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** Ways in which a source log can cease to contain the mirrored records. */
public enum Divergence {
    /** The source reported a different history below the local log end offset: an unclean election. */
    EPOCHS,
    /** The source has other batches under the same epochs, as after a restore (hazards.md#restored-source). */
    BATCHES,
    /** The source ends below the local log end offset, or has lost all mirrored records (hazards.md#source-data-loss). */
    SHORTER,
    /** The log is still empty, and the source has lost records below its start (hazards.md#empty-log-above-zero). */
    BELOW_START,
    /** The source no longer has the last local batch, so a divergence cannot be ruled out (hazards.md#compacted-epoch). */
    UNCOMPARED
}
