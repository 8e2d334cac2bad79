// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RpoOutcome.Partition;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The maps are those that released daemons write and released commands read. */
final class RpoOutcomeTest {
    @Test
    void namesAreStoredAsKeys() {
        assertThat(new RpoOutcome.Probed(Set.of("User:CN=a,O=b")).details()).isEqualTo(Map.of("User:CN=a,O=b", ""));
        assertThat(RpoOutcome.Applied.of(Map.of("orders", "")).closedTopics()).containsExactly("orders");
    }

    @Test
    void aTransactionalTopicWithANumericNameIsNotReadAsAPartition() {
        Map<String, String> stored = Map.of("orders", "2,0", "with transactions", "1,orders");
        RpoOutcome.Checked read = RpoOutcome.Checked.of(stored, 7);
        assertThat(read.meeting()).containsExactly(new Partition("orders", 2, 7), new Partition("orders", 0, 7));
        assertThat(read.transactionalTopics()).containsOnly("1", "orders");
        assertThat(read.details()).isEqualTo(stored);
    }

    @Test
    void shortenedEntriesProveNothing() {
        RpoOutcome.Unreleased read =
                RpoOutcome.Unreleased.of(Map.of("orders@7", "0,1... (900 characters)", "omitted", "3"));
        assertThat(read.partitions()).containsExactly(new Partition("orders", 0, 7));
        assertThat(read.details()).isEqualTo(Map.of("orders@7", "0"));
    }
}
