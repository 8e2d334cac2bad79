// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.verify;

import io.kmirrord.model.settings.Printable;

/**
 * Offsets at which a replica differs from the source's leader. Immutable.
 *
 * @param nodeId broker that hosts the replica
 * @param first first affected offset
 * @param last last affected offset
 * @param text what differs, a phrase
 * @param onSource whether the broker is a follower on the source
 * @param earlier whether an earlier pass found it, and this one did not compare it again
 */
public record CopyDifference(int nodeId, long first, long last, String text, boolean onSource, boolean earlier) {
    /** Texts may quote another cluster's responses. They are normalized as on decoding, so that a stored result reads back equal. */
    public CopyDifference {
        text = Printable.line(text);
    }

    /** Creates a difference of a {@link #node}. */
    public CopyDifference(int node, long first, long last, String text) {
        this(brokerId(node), first, last, text, isOnSource(node), false);
    }

    /** Identifies the broker among those of both clusters, whose ids overlap. On the destination, it is the broker's id. */
    public int node() {
        return onSource ? sourceNode(nodeId) : nodeId;
    }

    /** Returns the {@link #node} of a broker of the source. */
    public static int sourceNode(int brokerId) {
        return ~brokerId;
    }

    public static boolean isOnSource(int node) {
        return node < 0;
    }

    private static int brokerId(int node) {
        return isOnSource(node) ? ~node : node;
    }

    /** Names the replica of a {@link #node} in a message. */
    public static String replica(int node) {
        return "the replica on node " + brokerId(node) + (isOnSource(node) ? " of the source" : "");
    }

    /** Returns the difference for a later pass that could not compare it again. */
    public CopyDifference carriedOver() {
        return earlier
                ? this
                : new CopyDifference(
                        nodeId, first, last, "found earlier and not compared again: " + text, onSource, true);
    }

    CopyDifference extendedTo(long offset) {
        return new CopyDifference(nodeId, first, offset, text, onSource, earlier);
    }

    /** Returns whether another difference starts where this one ends. */
    boolean continues(CopyDifference next) {
        return next.node() == node() && next.first() == last + 1 && next.text().equals(text);
    }
}
