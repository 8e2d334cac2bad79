// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.assessment;

import io.kmirrord.statemachine.view.Coordinated;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is known about a mirror, or about some of its topics. Immutable.
 *
 * @param partitions of the topics that were started; a coordinator, which judges only the mirror as a whole, passes none
 * @param reports the newest report of skipped items, by subject
 * @param coordinated from the heartbeat of a running coordinator; null if there is none
 * @param nodes running brokers without a working daemon or bridge
 * @param coverage whether the source has matching partitions that are not among {@code partitions}
 */
public record Evidence(
        List<PartitionEvidence> partitions,
        Map<String, RecordValue.SyncReport> reports,
        @Nullable Coordinated coordinated,
        List<Node> nodes,
        Coverage coverage) {

    /**
     * A running broker that cannot act for mirror partitions.
     *
     * @param unlinked whether its daemon runs and reports that the bridge is not linked; otherwise the daemon is down
     */
    public record Node(int id, boolean unlinked) {}

    /** Knowledge of the source's topics. */
    public sealed interface Coverage {}

    /** The source's topics were listed for this assessment. {@code unmirrored} are missing on the destination. */
    public record Listed(List<Unmirrored> unmirrored) implements Coverage {
        public Listed {
            unmirrored = List.copyOf(unmirrored);
        }
    }

    /** The source was not queried, so it may have more topics and records. {@code reason} is a clause. */
    public record NotListed(String reason) implements Coverage {}

    /** A matching partition of the source that the mirror does not replicate, or a topic whose partitions are unknown. */
    public record Unmirrored(String topic, SourceEnd source) {}

    public Evidence {
        partitions = List.copyOf(partitions);
        reports = Map.copyOf(reports);
        nodes = List.copyOf(nodes);
    }

    /** Returns the matching partitions that the mirror is known not to replicate. */
    public List<Unmirrored> unmirrored() {
        return coverage instanceof Listed listed ? listed.unmirrored() : List.of();
    }
}
