// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.report.MirrorReport;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Puts together what is known of mirrors at one moment. Stateless. */
final class Snapshot {
    private Snapshot() {}

    /** @param mirror empty: all */
    static List<MirrorReport> of(
            Destination destination, Optional<String> mirror, TopicPatterns patterns, Heartbeats heartbeats) {
        var facts = destination.readToEnd(
                view -> MirrorSnapshot.of(view, mirror.map(List::of).orElseGet(view::mirrors)));
        var names = new TreeSet<String>();
        facts.forEach(each -> names.addAll(each.topics().keySet()));
        names.removeIf(name -> !patterns.isEmpty() && !patterns.matches(name));
        var topics = destination.topics(names);
        var progress = destination.progress(mirror.orElse(null));
        return facts.stream()
                .map(each -> MirrorReport.of(each, topics, progress, heartbeats, names::contains))
                .toList();
    }
}
