// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The input of an evaluation from the state topic. Immutable.
 *
 * @param running the topics that are not stopped
 */
record ReadinessFacts(Map<String, String> config, List<String> excludes, Set<String> running, Set<String> stopped) {
    static final ReadinessFacts NONE = new ReadinessFacts(Map.of(), List.of(), Set.of(), Set.of());

    /** Reads a view, on its thread. */
    static ReadinessFacts read(StateView view, String mirror) {
        Set<String> running = new TreeSet<>();
        Set<String> stopped = new TreeSet<>();
        view.topics(mirror).forEach((name, topic) -> (topic.state() == Desired.STOPPED ? stopped : running).add(name));
        return view.mirror(mirror)
                .map(definition -> new ReadinessFacts(definition.config(), definition.excludes(), running, stopped))
                .orElse(NONE);
    }

    /** Returns the settings, which must be valid. */
    MirrorSettings settings() {
        return MirrorSettings.usable(config).orElseThrow();
    }
}
