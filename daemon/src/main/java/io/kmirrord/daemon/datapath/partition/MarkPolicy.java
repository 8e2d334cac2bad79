// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.settings.MarkSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The topics whose stops are to omit the mark. Thread-safe. */
final class MarkPolicy {
    private static final Logger LOG = LoggerFactory.getLogger(MarkPolicy.class);

    private record Selection(boolean stateLogs, TopicPatterns topics, TopicNames names) {}

    private final Map<String, Selection> byMirror = new ConcurrentHashMap<>();
    private final Set<RecordKey.MarkDelivery> delivered = ConcurrentHashMap.newKeySet();
    private volatile boolean upgraded;

    /** Follows the changes of a view; all its records if the list is empty. */
    void changed(StateView view, List<StateRecord> records) {
        if (records.isEmpty()) {
            delivered.removeIf(key -> view.get(key).isEmpty());
        }
        for (StateRecord record : records.isEmpty() ? view.records() : records) {
            if (record.key() instanceof RecordKey.MarkDelivery key) {
                if (view.get(key).isPresent()) {
                    delivered.add(key);
                } else {
                    delivered.remove(key);
                }
            }
        }
    }

    /** Returns whether a client was seen that would deliver the partition's mark as a message. */
    boolean isDelivered(MirrorPartition partition) {
        return delivered.contains(new RecordKey.MarkDelivery(partition.id().mirror(), partition.topic()));
    }

    /** Notes whether every daemon and bridge of the cluster runs this release. */
    void upgraded(boolean value) {
        upgraded = value;
    }

    boolean isUpgraded() {
        return upgraded;
    }

    /** Applies a mirror's settings; empty if the mirror is deleted or its settings are unusable, so that its stops write the mark. */
    void configure(String mirror, Optional<MirrorSettings> settings) {
        settings.flatMap(present -> selection(mirror, present))
                .ifPresentOrElse(selection -> byMirror.put(mirror, selection), () -> byMirror.remove(mirror));
    }

    private static Optional<Selection> selection(String mirror, MirrorSettings settings) {
        MarkSettings marks = settings.marks();
        try {
            return Optional.of(
                    new Selection(marks.stateLogs(), TopicPatterns.parse(marks.topics()), settings.topicNames()));
        } catch (BadPatternException e) {
            LOG.warn(
                    "mirror {}: stops write the mark until pattern '{}' of {} is corrected: {}",
                    mirror,
                    e.pattern(),
                    MarkSettings.TOPICS,
                    e.why());
            return Optional.empty();
        }
    }

    /** Either cluster's name selects a topic, because a reverse mirror gets the same setting. */
    boolean selects(MirrorPartition partition, boolean stateLog) {
        Selection selection = byMirror.get(partition.id().mirror());
        return selection != null
                && ((stateLog && selection.stateLogs())
                        || selection.topics().matches(partition.topic())
                        || selection
                                .names()
                                .source(partition.topic())
                                .filter(selection.topics()::matches)
                                .isPresent());
    }
}
