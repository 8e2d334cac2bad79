// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The salvages of both clusters, which can have the same records: a failback salvages again what a rewind has salvaged. A search of the
 * target does not suffice to replay these once, because the target can be deleted, and changes with the active cluster. For one thread.
 */
final class Overlaps {
    /** A salvage of this cluster or of its peer. */
    record Place(boolean onPeer, String mirror, String id) {}

    /** A result that the history lacks. */
    record Result(Place place, String topic, ReplayEntry entry) {}

    /** The salvages of one partition. */
    private record Group(Map<Place, RecordValue.Salvage> unreplayed, Map<Place, SalvageContent> delivered) {}

    private final String mirror;
    private final String verb;
    private final Map<String, Group> groups = new HashMap<>();
    private final Set<Place> replayed = new HashSet<>();
    /** The salvages whose records the replay of another one has delivered. */
    private final Set<Place> covered = new HashSet<>();

    /** The fewest records that a complete run has withheld. */
    private final Map<Place, Long> withheld = new HashMap<>();

    private final List<Result> results = new ArrayList<>();

    /** @param verb the replays to the recovered topic and those to the original count separately */
    Overlaps(String mirror, String verb) {
        this.mirror = mirror;
        this.verb = verb;
    }

    /** Adds the salvages and replays of a cluster, on its view's thread. */
    Overlaps read(StateView view, boolean onPeer) {
        Set<String> mirrors = new HashSet<>(view.mirrors());
        view.salvages().keySet().stream().map(RecordKey.Salvage::mirror).forEach(mirrors::add);
        for (String name : mirrors) {
            ReplayHistory history = ReplayHistory.of(view, name, verb);
            history.replays()
                    .forEach((id, runs) -> runs.forEach(entry -> remember(new Place(onPeer, name, id), entry)));
            Salvages.of(view, name).forEach((id, salvage) -> {
                Place place = new Place(onPeer, name, id);
                if (history.isReplayed(id, salvage)) {
                    replayed.add(place);
                } else if (history.lost(id, salvage) > 0) {
                    group(SalvageContent.of(salvage)).unreplayed().put(place, salvage);
                }
            });
        }
        return this;
    }

    private Group group(SalvageContent content) {
        return groups.computeIfAbsent(
                content.topicId() + "/" + content.partition(), _ -> new Group(new HashMap<>(), new HashMap<>()));
    }

    private void remember(Place place, ReplayEntry entry) {
        entry.content().ifPresent(content -> group(content).delivered().put(place, content));
        if (entry.complete()) {
            withheld.merge(place, entry.withheld(), Math::min);
        }
        if (!entry.within().isEmpty()) {
            covered.add(place);
        }
    }

    private Place own(String id) {
        return new Place(false, mirror, id);
    }

    /** Returns whether a salvage of the mirror has been replayed, by this run or an earlier one. */
    boolean isReplayed(String id) {
        return replayed.contains(own(id));
    }

    /** Returns whether a run has left out no record of a salvage of the mirror that the active cluster may lack. */
    boolean isExhausted(String id) {
        return withheld.getOrDefault(own(id), Long.MAX_VALUE) == 0;
    }

    /** Returns the parts of a salvage of the mirror that the replays of other salvages have delivered. Blocks. */
    Set<SalvageContent> deliveredOf(String id, SalvageFile file) throws IOException {
        SalvageContent whole = SalvageContent.of(file.salvage());
        if (covered.contains(own(id))) {
            return Set.of(whole);
        }
        Map<Place, SalvageContent> others = new HashMap<>(group(whole).delivered());
        others.remove(own(id));
        return SalvageContent.within(file, others.values());
    }

    /** Notes that nothing replayable is left in a salvage of the mirror, and so in none that it contains. Blocks. */
    void completed(String id, SalvageFile file, ReplayEntry entry) throws IOException {
        if (entry.records() > 0 || entry.withheld() < withheld.getOrDefault(own(id), Long.MAX_VALUE)) {
            note(own(id), file.salvage(), entry);
        }
        SalvageContent content = entry.content().orElse(null);
        if (content == null) {
            return;
        }
        Map<Place, RecordValue.Salvage> others = new HashMap<>(group(content).unreplayed());
        others.values().removeIf(other -> SalvageContent.of(other).lostFrom() < content.lostFrom());
        Set<SalvageContent> within = SalvageContent.within(
                file, others.values().stream().map(SalvageContent::of).toList());
        others.forEach((place, other) -> {
            if (within.contains(SalvageContent.of(other))) {
                note(place, other, ReplayEntry.within(id));
            }
        });
    }

    /** Notes a run that has left replayable records. Its entry must not have the salvage's id as its key. */
    void partlyReplayed(String id, RecordValue.Salvage salvage, long records) {
        if (records > 0) {
            results.add(new Result(
                    own("part of " + id), salvage.topic(), new ReplayEntry(records, false, 0, "", Optional.empty())));
        }
    }

    private void note(Place place, RecordValue.Salvage salvage, ReplayEntry entry) {
        remember(place, entry);
        group(SalvageContent.of(salvage)).unreplayed().remove(place);
        replayed.add(place);
        results.add(new Result(place, salvage.topic(), entry));
    }

    /** Returns the results of this run. */
    List<Result> results() {
        return List.copyOf(results);
    }
}
