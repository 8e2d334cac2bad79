// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

/**
 * A broker that may still assign ids that are too low, with the reason. Immutable.
 *
 * @param unauthorized the daemon's principal may not request producer ids; the same on every broker
 * @param text for operators
 * @param slow it assigned some ids before the timeout, so another drain can finish
 */
public record Undrained(boolean unauthorized, String text, boolean slow) {
    public Undrained(boolean unauthorized, String text) {
        this(unauthorized, text, false);
    }
}
