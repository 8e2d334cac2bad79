// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

/**
 * The {@code min.insync.replicas} that a topic gets once it is open. It is stored beforehand, because a failover has no source. In each
 * number, 0 stands for none. Immutable.
 *
 * @param source the source's value, until it has been applied or found unnecessary
 * @param applied the value that a move has set on the topic, and that the next start removes (I16)
 * @param home the topic was first mirrored from this cluster, so it keeps its value unless the source's topic sets one
 * @param foreign the value that the source's topic had as a standby, which a {@code home} topic ignores
 */
public record MinInSync(int source, int applied, boolean home, int foreign) {
    /** The value for records of earlier releases. */
    public static final MinInSync NONE = new MinInSync(0, 0, false, 0);

    /** Returns the source's value, lowered so that a partition with this many replicas accepts writes without one of them. */
    public int capped(int replicas) {
        return Math.min(source, replicas - 1);
    }

    public MinInSync with(int newSource, int newApplied) {
        return new MinInSync(newSource, newApplied, home, foreign);
    }
}
