// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import java.util.List;
import java.util.stream.Stream;

/**
 * The tasks that a failover has left for the operator, on either cluster of a mirror. None affects the mirror's health. Immutable.
 *
 * @param changedConfigs only of topics whose standby has caught up
 */
public record FollowUps(List<LostRecordsReport> unreplayed, List<ChangedConfigsReport> changedConfigs) {
    public static final FollowUps NONE = new FollowUps(List.of(), List.of());

    /** Returns those of both. */
    public FollowUps and(FollowUps more) {
        return new FollowUps(
                Stream.concat(unreplayed.stream(), more.unreplayed.stream()).toList(),
                Stream.concat(changedConfigs.stream(), more.changedConfigs.stream())
                        .toList());
    }

    List<String> texts() {
        return Stream.concat(
                        unreplayed.stream().map(LostRecordsReport::text),
                        changedConfigs.stream().map(ChangedConfigsReport::text))
                .toList();
    }

    /** Returns a step for each of the {@link #texts}. */
    List<String> steps() {
        return Stream.concat(
                        unreplayed.stream().map(LostRecordsReport::next),
                        changedConfigs.stream().map(ChangedConfigsReport::next))
                .toList();
    }
}
