// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.source.SourceLeader;
import io.kmirrord.statemachine.decision.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Status of a partition according to the source's metadata.
 *
 * @param source null while the source has, or reports, no leader
 * @param blocker why the topic must not be replicated (another topic id, another cluster, ...), or null
 */
public record SourceStatus(
        @Nullable SourceLeader source, @Nullable Failure blocker) {
    /** Nothing known yet. */
    public static final SourceStatus NONE = new SourceStatus(null, null);
}
