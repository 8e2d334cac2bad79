// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import java.util.List;

/** The tasks that a failover has left for the operator, on either cluster of a mirror. None affects the mirror's health. Immutable. */
public record FollowUps(List<LostRecordsReport> unreplayed) {
    public static final FollowUps NONE = new FollowUps(List.of());

    public List<String> texts() {
        return unreplayed.stream().map(LostRecordsReport::text).toList();
    }

    /** Returns a step for each of the {@link #texts}. */
    public List<String> steps() {
        return unreplayed.stream().map(LostRecordsReport::next).toList();
    }
}
