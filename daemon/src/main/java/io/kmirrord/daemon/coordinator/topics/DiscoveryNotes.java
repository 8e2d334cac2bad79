// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the topics that discovery skips, with reasons, for the report and the log. A topic is logged only when its reason changes.
 * Confined to one thread.
 */
final class DiscoveryNotes {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryNotes.class);

    private final String mirror;
    private final Map<String, Refusal> topics = new HashMap<>();
    private final Map<RefusalCode, Refusal> whole = new HashMap<>();
    private Map<String, String> logged = Map.of();

    DiscoveryNotes(String mirror) {
        this.mirror = mirror;
    }

    /** Clears the notes of the last discovery. */
    void begin() {
        topics.clear();
        whole.clear();
    }

    /** Records that discovery could not run at all, or could not search for new topics. */
    void whole(Refusal why) {
        whole.put(why.code(), why);
    }

    void topic(String topic, Refusal why) {
        topics.put(topic, why);
    }

    /** Returns whether one of the causes may end soon. */
    boolean passing() {
        return Stream.of(whole, topics)
                .flatMap(notes -> notes.values().stream())
                .anyMatch(Refusal::passes);
    }

    /** Returns all notes in order, and logs those that have not been logged yet. */
    List<Skipped> end() {
        List<Skipped> skipped = new ArrayList<>();
        whole.values().forEach(why -> skipped.add(why.skipped("mirror", mirror)));
        topics.forEach((topic, why) -> skipped.add(why.skipped("topic", topic)));
        skipped.sort(Comparator.comparing(Skipped::name).thenComparing(Skipped::reason));
        Map<String, String> now = new HashMap<>();
        for (Skipped one : skipped) {
            String about = one.kind() + " " + one.name() + " " + one.reason();
            now.put(about, one.text());
            // The source's watcher logs an outage, once for all mirrors.
            if (!one.text().equals(logged.get(about)) && !RefusalCode.SOURCE_UNREACHABLE.is(one.reason())) {
                LOG.warn("mirror {}: {} {}: {}", mirror, one.kind(), one.name(), one.text());
            }
        }
        logged = now;
        return skipped;
    }
}
