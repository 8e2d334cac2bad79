// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.ClusterAcls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.GroupCommits;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Collaborators of a {@code MirrorCoordinator}. Immutable.
 *
 * @param writer the one writer of this daemon
 * @param probes writer of {@code HeartbeatProbes} and {@code ReplicaOrders}, whose writes time out
 * @param groups of the destination
 * @param shares share groups of the destination
 * @param configs of topics of the destination
 * @param accounts of the destination
 * @param acls of the destination
 * @param commits commits offsets of a mirror's groups of a type; created once for each lease
 * @param stateTopic name of the state topic
 * @param progressTopic name of the progress topic
 * @param nodeId of the local node
 * @param nowMs wall clock
 * @param nanos monotonic clock
 */
public record CoordinatorParts(
        EventQueue queue,
        StateTopic topic,
        StateWriter writer,
        StateWriter probes,
        ControllerCalls controller,
        SourceAccess source,
        DestinationAccess destination,
        ClusterGroups groups,
        ClusterGroups shares,
        ClusterConfigs configs,
        ClusterAccounts accounts,
        ClusterAcls acls,
        BiFunction<GroupType, String, GroupCommits> commits,
        String stateTopic,
        String progressTopic,
        int nodeId,
        Timing timing,
        Backoff backoff,
        LongSupplier nowMs,
        LongSupplier nanos) {

    /** Returns the state of one mirror. */
    public MirrorState state(String mirror) {
        // A daemon that has no client of the source cannot have been denied by it.
        return new MirrorState(topic, writer, mirror, nodeId, nowMs, () -> source.grantee(mirror));
    }

    /**
     * Intervals.
     *
     * @param discovery between two checks of the source's topics
     * @param watch between two checks of the partitions' actors
     */
    public record Timing(Duration discovery, Duration watch) {
        public static final Timing DEFAULT = new Timing(Duration.ofSeconds(30), Duration.ofSeconds(5));
    }
}
