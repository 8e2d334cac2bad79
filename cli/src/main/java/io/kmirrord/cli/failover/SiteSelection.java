// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects the mirrors of one failover. Immutable.
 *
 * @param source a source profile, the addresses that a mirror was created with, or a cluster id
 * @param names used if there is no source
 */
public record SiteSelection(Optional<String> source, List<String> names) {
    /**
     * Returns at least one mirror. Runs on the view's thread.
     *
     * @param unreadable partitions of the state topic; a name that belongs to one of them may exist
     * @throws CliException UNKNOWN_MIRROR, UNKNOWN_SOURCE
     */
    public List<String> mirrors(StateView view, Set<Integer> unreadable) {
        if (source.isPresent()) {
            return ofSource(view, source.get());
        }
        for (String name : names) {
            if (view.mirror(name).isEmpty() && !unreadable.contains(StatePartitions.of(name))) {
                throw MirrorSnapshot.unknown(name, view.mirrors());
            }
        }
        return names.stream().distinct().toList();
    }

    /** Teams can reach one cluster through different profiles, and a mirror learns the cluster's id only at its first start. */
    private static List<String> ofSource(StateView view, String source) {
        Map<String, String> sources = new TreeMap<>();
        Map<String, String> ids = new TreeMap<>();
        for (String mirror : view.mirrors()) {
            RecordValue.Mirror definition = MirrorSnapshot.definition(view, mirror);
            sources.put(mirror, SourceSettings.name(definition.config()));
            Optional.ofNullable(definition.sourceClusterId()).ifPresent(id -> ids.put(mirror, id));
        }
        Set<String> clusters = new HashSet<>();
        ids.forEach((mirror, id) -> {
            if (source.equals(id) || source.equals(sources.get(mirror))) {
                clusters.add(id);
            }
        });
        if (clusters.size() > 1) {
            throw CliError.UNKNOWN_SOURCE.with(
                    source, "its mirrors have the source cluster ids " + Texts.some(clusters));
        }
        Set<String> aliases = new HashSet<>(Set.of(source));
        sources.forEach((mirror, name) -> {
            if (clusters.contains(ids.get(mirror))) {
                aliases.add(name);
            }
        });
        List<String> selected = sources.keySet().stream()
                .filter(mirror -> ids.containsKey(mirror)
                        ? clusters.contains(ids.get(mirror))
                        : aliases.contains(sources.get(mirror)))
                .toList();
        if (selected.isEmpty()) {
            throw CliError.UNKNOWN_SOURCE.with(
                    source, "the known mirrors have these sources: " + Texts.some(Set.copyOf(sources.values())));
        }
        return selected;
    }
}
