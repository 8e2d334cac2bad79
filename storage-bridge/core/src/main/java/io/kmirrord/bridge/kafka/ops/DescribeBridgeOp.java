// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.DiskSpace;
import io.kmirrord.bridge.kafka.HookFailures;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;

/** Serves DESCRIBE_BRIDGE. Thread-safe. */
record DescribeBridgeOp(BrokerNode node) {
    Response.BridgeState describe() {
        DiskSpace disks = node.disks();
        List<Response.LogDir> logDirs = new ArrayList<>();
        for (String dir : node.logDirs()) {
            DiskSpace.Volume volume = disks.volume(dir);
            // The free space of a failed directory is unknown, not zero.
            if (volume.totalBytes() > 0) {
                logDirs.add(new Response.LogDir(dir, volume.usableBytes(), volume.floorBytes(), disks.isLow(dir)));
            }
        }
        return new Response.BridgeState(
                HookFailures.all(),
                node.unavailable().stream().sorted().map(Feature::label).toList(),
                logDirs);
    }
}
