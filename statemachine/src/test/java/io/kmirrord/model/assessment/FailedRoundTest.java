// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FailedRoundTest {
    private static final PartitionEvidence STOPPED =
            Samples.partition(Desired.STOPPED, Samples.recorded(StateName.STOPPED), SourceEnd.UNKNOWN, 100);

    private static List<String> findings(Move move, PartitionEvidence partition) {
        RecordValue.SyncReport report =
                new RecordValue.SyncReport(List.of(), Map.of("ROUND_FAILED", 1, "REFUSED", 1), 1);
        return MoveTable.entries(move, Samples.reported(partition, Map.of("configs", report))).stream()
                .map(MoveTable.Entry::name)
                .toList();
    }

    @Test
    void aFailedRoundDoesNotAffectTheFailbackOfStoppedTopics() {
        assertThat(findings(Move.FAILBACK, STOPPED)).containsExactly("REFUSED");
    }

    @Test
    void aFailedRoundAffectsTheReverseMirrorAndARepeatedFailover() {
        assertThat(findings(Move.FAILBACK, Samples.caughtUp())).contains("ROUND_FAILED");
        assertThat(findings(Move.FAILOVER, STOPPED)).contains("ROUND_FAILED");
    }
}
