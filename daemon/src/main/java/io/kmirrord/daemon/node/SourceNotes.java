// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to operators, in the log and on the health pages, which mirrors have a source that this host rejects or only tolerates. They are
 * notes and do not fail readiness: otherwise one record in the state topic could take every daemon out of service.
 */
public final class SourceNotes {
    private static final Logger LOG = LoggerFactory.getLogger(SourceNotes.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final AllowedAddresses addresses;
    private final SourceProfiles profiles;
    private volatile List<String> current = List.of();

    public SourceNotes(AllowedAddresses addresses, SourceProfiles profiles) {
        this.addresses = addresses;
        this.profiles = profiles;
    }

    /** Refreshes the notes until the queue ends. The returned supplier is thread-safe and does not block. */
    public Supplier<List<String>> start(EventQueue node, StateTopic topic) {
        refresh(node, topic);
        node.repeat(() -> refresh(node, topic), EVERY);
        return () -> current;
    }

    private void refresh(EventQueue node, StateTopic topic) {
        node.then(topic.read(this::of), (notes, problem) -> {
            if (notes == null) {
                LOG.debug("Failed to read the mirrors from the state topic; retrying", problem);
                return;
            }
            notes.stream().filter(note -> !current.contains(note)).forEach(note -> LOG.warn("{}", note));
            current = notes;
        });
    }

    /** Returns at most one note per mirror, in the order of their names. */
    List<String> of(StateView view) {
        return view.mirrors().stream()
                .flatMap(mirror -> view
                        .mirror(mirror)
                        .flatMap(definition -> MirrorSettings.usable(definition.config()))
                        .flatMap(settings -> note(mirror, settings.source()))
                        .stream())
                .toList();
    }

    private Optional<String> note(String mirror, SourceSettings source) {
        Optional<String> entry = AllowedAddresses.entry(mirror, source);
        if (entry.isEmpty()) {
            return Optional.ofNullable(profiles.problems().get(source.profile()))
                    .map(problem -> "Mirror " + mirror + ": source profile '" + source.profile() + "' " + problem);
        }
        if (!addresses.allows(entry.get())) {
            return Optional.of("Mirror " + mirror + " cannot replicate: " + profiles.rejection(mirror, source));
        }
        return addresses.allowsAll()
                ? Optional.empty()
                : Optional.of("Mirror " + mirror + " names its source by address, which is deprecated. It keeps"
                        + " replicating because it existed before the upgrade, but its address cannot be changed."
                        + " Finish upgrading all daemons first. " + profiles.migration(mirror, source));
    }
}
