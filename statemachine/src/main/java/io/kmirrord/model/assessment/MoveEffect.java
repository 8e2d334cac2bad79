// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

/** The effect of a finding on a {@link Move}. The names are in JSON output. */
public enum MoveEffect {
    /** The command changes nothing. */
    BLOCKS,
    /** The command does what it can, names the finding, and exits with 7. */
    INCOMPLETE,
    /** The finding would block, but the operator named it with {@code --accept}. No rule has this effect. */
    ACCEPTED,
    /** The result names the finding. */
    REPORTED,
    IRRELEVANT
}
