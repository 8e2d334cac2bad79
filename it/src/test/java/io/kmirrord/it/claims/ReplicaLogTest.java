// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.claims.ReplicaLog.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicaLogTest {
    private static final Item OLD_A = data(0, "a", "v1");
    private static final Item B = data(1, "b", "v2");
    private static final Item NEW_A = data(4, "a", "v3");
    private static final List<Item> ACKNOWLEDGED = List.of(OLD_A, B, NEW_A);

    @Test
    void onlyACompactedLogMayLackAReplacedValue() {
        ReplicaLog log = new ReplicaLog(List.of(B, NEW_A));
        assertThat(log.difference(ACKNOWLEDGED, true)).isEmpty();
        assertThat(log.difference(ACKNOWLEDGED, false)).contains("lacks [0:a=v1] and should not have []");
    }

    @Test
    void staleRecordsInACompactionGapChangeTheTable() {
        ReplicaLog log = new ReplicaLog(List.of(B, data(2, "ghost", "lost"), data(3, "b", ""), NEW_A));
        assertThat(log.difference(ACKNOWLEDGED, true)).contains("lacks [1:b=v2] and should not have [2:ghost=lost]");
    }

    @Test
    void aMissedTombstoneChangesTheTable() {
        assertThat(new ReplicaLog(List.of(B)).difference(List.of(B, data(2, "b", "")), true))
                .contains("lacks [] and should not have [1:b=v2]");
    }

    @Test
    void aRetryMayDuplicateARecordButNotMoveIt() {
        Item duplicate = data(3, "a", "v3");
        assertThat(new ReplicaLog(List.of(OLD_A, B, duplicate, NEW_A)).difference(ACKNOWLEDGED, false))
                .isEmpty();
        assertThat(new ReplicaLog(List.of(OLD_A, B, duplicate)).difference(ACKNOWLEDGED, false))
                .isPresent();
    }

    private static Item data(long offset, String key, String value) {
        return new Item(offset, ReplicaLog.Type.DATA, key, value);
    }
}
