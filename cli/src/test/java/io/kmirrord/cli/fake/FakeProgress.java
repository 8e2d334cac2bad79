// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.ActivityMeter;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Serves the reports of a {@link FakeCluster}. */
record FakeProgress(Map<PartitionId, PartitionProgress> progress, Map<PartitionId, PartitionProgress> earlier)
        implements ProgressReader {
    private static final Activity IDLE = new Activity(0, -1, -1, false);

    @Override
    public CompletableFuture<Map<PartitionId, PartitionProgress>> read(ProgressNeed need, Duration patience) {
        Map<PartitionId, PartitionProgress> reports = new HashMap<>();
        progress.forEach((partition, newest) -> {
            if (need.includes(partition)) {
                reports.put(partition, newest.snapshot() ? newest : newest.with(activity(newest)));
            }
        });
        return CompletableFuture.completedFuture(reports);
    }

    private Activity activity(PartitionProgress newest) {
        PartitionProgress first = earlier.get(newest.partition());
        if (first == null) {
            return IDLE;
        }
        ActivityMeter meter = new ActivityMeter();
        meter.add(first);
        return meter.add(newest);
    }

    @Override
    public void close() {}
}
