// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class OldRequestsTest {
    private static final RecordKey.Request KEY = new RecordKey.Request("m", "r-1");
    private static final RecordKey.RequestOutcome OUTCOME = new RecordKey.RequestOutcome("m", "r-1");

    private final OldRequests requests = new OldRequests();

    @Test
    void anAbandonedRequestIsRemovedLongAfterItsExpiry() {
        requests.take(new StateRecord(KEY, new DaemonRequest.FormerRequest(5_000)), 0);
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS - 1, 6_000))
                .isEmpty();
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS, 4_999))
                .as("still waited for")
                .isEmpty();
        assertThat(requests.tombstones(mirror -> mirror.equals("n"), OldRequests.KEEP_NS, 6_000))
                .as("of another daemon's mirror")
                .isEmpty();
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS, 6_000))
                .containsExactly(new StateRecord(KEY, null));
        requests.take(new StateRecord(KEY, null), 0);
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS, 6_000))
                .isEmpty();
    }

    static List<DaemonRequest> abandoned() {
        return List.of(
                new DaemonRequest.StartRequest(
                        List.of(), List.of(), 1, false, false, 0, DaemonRequest.StartRequest.EARLIEST, 5_000),
                new DaemonRequest.DiffRequest(List.of(), List.of("topics"), 5_000),
                new DaemonRequest.CheckRequest(1, Map.of(), List.of(), List.of(), 5_000, false));
    }

    @ParameterizedTest
    @MethodSource("abandoned")
    void aCompletedRequestOfACommandThatDidNotWaitIsRemovedBeforeItsOutcome(DaemonRequest request) {
        requests.take(new StateRecord(KEY, request), 0);
        requests.take(new StateRecord(OUTCOME, new RecordValue.Outcome(true, "", 1, 0, Map.of())), 0);
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS, 6_000))
                .containsExactly(new StateRecord(KEY, null));
        requests.take(new StateRecord(KEY, null), 0);
        assertThat(requests.tombstones(mirror -> true, OldRequests.KEEP_NS, 6_000))
                .containsExactly(new StateRecord(OUTCOME, null));
    }

    @Test
    void thePartsOfAnOutcomeAreRemovedWithItsRequest() {
        RecordKey part = new RecordKey.RequestOutcome("m", OutcomeParts.id("r-1", 3));
        requests.take(new StateRecord(KEY, new DaemonRequest.SurveyRequest(List.of(), 5_000)), 0);
        requests.take(new StateRecord(part, new RecordValue.Outcome(true, "", 1, 0, Map.of())), 0);
        assertThat(requests.tombstones(mirror -> true, 0, 0)).isEmpty();
        requests.take(new StateRecord(KEY, null), 0);
        assertThat(requests.tombstones(mirror -> true, 0, 0)).containsExactly(new StateRecord(part, null));
    }

    @Test
    void anOutcomeIsRemovedWithItsRequest() {
        requests.take(new StateRecord(KEY, new DaemonRequest.SyncRequest(5_000)), 0);
        requests.take(new StateRecord(OUTCOME, new RecordValue.Outcome(true, "", 1, 0, Map.of())), 0);
        assertThat(requests.tombstones(mirror -> true, 0, 0)).isEmpty();
        requests.take(new StateRecord(KEY, null), 0);
        assertThat(requests.tombstones(mirror -> true, 0, 0)).containsExactly(new StateRecord(OUTCOME, null));
    }
}
