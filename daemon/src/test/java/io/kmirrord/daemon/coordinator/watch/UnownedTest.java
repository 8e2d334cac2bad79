// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.watch.Unowned.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UnownedTest {
    @Test
    void manyPartitionsWithOneReasonHideNoOtherReasonOrMirror() {
        List<Unowned> all = new ArrayList<>();
        for (int partition = 0; partition < 100; partition++) {
            all.add(new Unowned("west", "orders", partition, Reason.NO_LEADER, "no leader"));
        }
        all.add(new Unowned("west", "bills", -1, Reason.NOT_CREATED, "not created"));
        all.add(new Unowned("east", "logs", 3, Reason.NO_LEADER, "no leader"));

        assertThat(Unowned.summary(all))
                .containsExactly(
                        "mirror west: orders-0 is not managed by any daemon: no leader (and 99 more with reason"
                                + " NO_LEADER)",
                        "mirror west: bills-* is not managed by any daemon: not created",
                        "mirror east: logs-3 is not managed by any daemon: no leader");
    }
}
