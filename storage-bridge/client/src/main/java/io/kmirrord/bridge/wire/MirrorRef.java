// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

/**
 * Identifies the mirror and generation of an operation that changes something. The bridge rejects the operation unless the topic is fenced
 * for exactly this mirror and generation (hazards.md#unmirrored-topics). Immutable.
 *
 * @param mirror name of the mirror, not empty
 * @param generation one period of mirroring the topic, from start to stop; 1 or more, and always increasing
 */
public record MirrorRef(String mirror, long generation) {

    public MirrorRef {
        if (mirror.isEmpty()) {
            throw new IllegalArgumentException("mirror is empty; accepted: the name of a mirror");
        }
        if (generation < 1) {
            throw new IllegalArgumentException("generation " + generation + "; accepted: 1 or more");
        }
    }
}
