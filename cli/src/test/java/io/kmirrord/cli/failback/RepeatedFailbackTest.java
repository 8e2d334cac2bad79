// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The coordinator rejects the start of a failback, with or without having served the request of an earlier run. */
final class RepeatedFailbackTest extends FailedOverClusters {
    private static final String FAILBACK = "--cluster east failback west --confirm-loss 12";

    private void rejectStart(boolean startedEarlier) {
        west.state.react(record -> {
            if (!(record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.StartRequest)) {
                return daemons(record);
            }
            List<StateRecord> written = new ArrayList<>(daemons(record));
            written.removeIf(one -> !startedEarlier || one.key() instanceof RecordKey.RequestOutcome);
            written.add(new StateRecord(
                    new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                    new RecordValue.Outcome(
                            false, "already started", 1, FakeCluster.NOW_MS, Map.of("code", "SECOND_START"))));
            return written;
        });
    }

    @Test
    void theTopicsThatTheEarlierRunStartedAreItsResult() {
        rejectStart(true);
        assertThat(run(ExitCode.OK, FAILBACK).out()).contains("failback west: 1 partition is done");
    }

    @Test
    void aRejectionRemainsWhileATopicIsNotStarted() {
        rejectStart(false);
        assertThat(run(ExitCode.REFUSED, FAILBACK).err()).contains("KM2015");
    }
}
