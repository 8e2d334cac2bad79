// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.link;

import io.kmirrord.bridge.wire.Response;

/** The parts of the bridge that link separately. A broker that lacks a member of one of them keeps all the others, except for {@link #CORE}. */
public enum Feature {
    CORE("fences and correct logs", "The bridge installs no hooks and rejects every operation"),
    TIERED_STORAGE(
            Response.BridgeState.TIERED_STORAGE,
            "Tiered mirror topics cannot be created, appended to or truncated, and with fences.required the broker does not start while one exists"),
    SWITCHOVER(
            Response.BridgeState.SWITCHOVER,
            "A switchover away from this cluster is rejected, and topics that one has closed stay closed"),
    MOVED_APPLICATIONS(
            "moved applications",
            "After a move to this cluster, members of the consumer group protocol need a restart, and a transactional Flink sink cannot be restored"),
    DISK_REPORTS("disk reports", "The disk floor applies, but DISK_LOW is not reported for this broker"),
    ISOLATION(
            "replication isolation",
            "Mirroring works, but its catch-ups and truncations can delay the replication of other topics");

    private static final String REMOTE = "org/apache/kafka/server/log/remote/";

    private final String label;
    private final String ifMissing;

    Feature(String label, String ifMissing) {
        this.label = label;
        this.ifMissing = ifMissing;
    }

    /** Returns the name in messages. */
    public String label() {
        return label;
    }

    /** Returns a sentence, without its full stop, about a broker on which the feature does not link. */
    public String ifMissing() {
        return ifMissing;
    }

    /** Returns the feature that needs a reference. The JVM resolves it only when it is used, so its user must check that feature first. */
    static Feature of(Reference reference) {
        String owner = reference.owner();
        if ((owner.startsWith(REMOTE) && !owner.endsWith("Config"))
                || reference.name().equals("remoteLogManager")) {
            return TIERED_STORAGE;
        }
        return owner.equals("kafka/coordinator/transaction/TransactionCoordinator") ? SWITCHOVER : CORE;
    }
}
