// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;

/** Withdraws requests to mirror coordinators. Pure. */
public final class OpenRequests {
    private OpenRequests() {}

    /**
     * Returns tombstones for the requests without a response, so that none of them starts a stopped topic. Expired requests may still be
     * valid for daemons whose clocks are behind.
     */
    public static List<StateRecord> withdrawn(StateView view, String mirror) {
        return view.openRequests(mirror, 0).entrySet().stream()
                .filter(entry -> entry.getValue() instanceof DaemonRequest.StartRequest)
                .map(Map.Entry::getKey)
                .map(OpenRequests::tombstone)
                .toList();
    }

    public static StateRecord tombstone(RecordKey.Request key) {
        return new StateRecord(key, null);
    }
}
