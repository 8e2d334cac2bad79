// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.LowDisk;
import java.io.File;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Reports to other brokers and the coordinator how much space this broker has for mirrored records. Called on request handler threads. */
record DiskRequests(BrokerNode node) {
    /** Returns the result of a query. */
    String grant(DiskQuery query) {
        List<String> named = node.sharedServer().metaPropsEnsemble().logDirProps().entrySet().stream()
                .filter(dir -> dir.getValue().directoryId().equals(Optional.of(query.directory())))
                .map(dir -> new File(dir.getKey()).getAbsolutePath())
                .toList();
        long least = Long.MAX_VALUE;
        // Until this broker has reported a new replica's directory to the controller, the replica can be in any
        // directory.
        for (String dir : named.isEmpty() ? node.logDirs() : named) {
            least = Math.min(least, node.disks().grant(dir, query));
            if (least < 0) {
                return node.disks().shortage(dir, node.nodeId());
            }
        }
        return Long.toString(least);
    }

    /** Adds {@link LowDisk} to the entry of a directory that has no room for its mirror partitions. */
    void describe(ReplicaManager replicas, DescribeLogDirsResult dir) {
        if (!node.disks().isLow(dir.logDir())) {
            return;
        }
        Set<String> mirrors = new HashSet<>();
        for (UnifiedLog log : node.line().partition().logs(replicas)) {
            MirroredPart part =
                    log.parentDir().equals(dir.logDir()) ? node.fences().mirrored(log) : null;
            if (part != null && part.isFenced()) {
                mirrors.add(part.fence().mirror());
            }
        }
        if (!mirrors.isEmpty()) {
            LowDisk disk = new LowDisk(node.disks().volume(dir.logDir()).floorBytes(), mirrors);
            dir.unknownTaggedFields().add(new RawTaggedField(LowDisk.TAG, disk.toBytes()));
        }
    }
}
