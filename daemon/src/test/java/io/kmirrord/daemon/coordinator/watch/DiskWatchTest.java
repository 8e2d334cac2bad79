// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.LowDisk;
import io.kmirrord.model.view.Skipped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.junit.jupiter.api.Test;

final class DiskWatchTest {
    private static final Set<String> RUNNING = Set.of("3");
    private static final List<Skipped> LOW = List.of(new Skipped(
            "directory", "/data on broker 3", "DISK_LOW", "has reached disk.floor.bytes (10 of 100 bytes)"));

    @Test
    void aDirectoryIsReportedOnlyForItsMirrors() {
        DescribeLogDirsResponseData.DescribeLogDirsResult dir = new DescribeLogDirsResponseData.DescribeLogDirsResult()
                .setLogDir("/data")
                .setTotalBytes(100);
        dir.unknownTaggedFields()
                .add(new RawTaggedField(LowDisk.TAG, new LowDisk(10, Set.of("west", "north")).toBytes()));
        Map<String, DescribeLogDirsResponseData> responses =
                Map.of("3", new DescribeLogDirsResponseData().setResults(List.of(dir)));
        assertThat(DiskWatch.items("west", RUNNING, responses, List.of())).isEqualTo(LOW);
        assertThat(DiskWatch.items("south", RUNNING, responses, LOW)).isEmpty();
    }

    @Test
    void aReportOutlastsATimeoutAndAnErrorButNotItsBroker() {
        DescribeLogDirsResponseData denied =
                new DescribeLogDirsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(DiskWatch.items("west", RUNNING, Map.of(), LOW)).isEqualTo(LOW);
        assertThat(DiskWatch.items("west", RUNNING, Map.of("3", denied), LOW)).isEqualTo(LOW);
        assertThat(DiskWatch.items("west", Set.of("1"), Map.of(), LOW)).isEmpty();
    }
}
