// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kmirrord installation on a source, as its own state topic shows it. Immutable.
 *
 * @param followed the ids of the topics that the source mirrors from any cluster
 */
public record SourceSite(Map<Integer, RecordValue.Heartbeat> heartbeats, Set<UUID> followed) {
    /** Reads the source's view, on its thread. */
    public static SourceSite of(StateView view) {
        return new SourceSite(
                view.heartbeats(),
                view.mirrors().stream()
                        .flatMap(mirror -> view.topics(mirror).values().stream())
                        .filter(topic -> topic.state() != Desired.STOPPED)
                        .flatMap(topic -> Stream.ofNullable(topic.topicId()))
                        .collect(Collectors.toSet()));
    }
}
