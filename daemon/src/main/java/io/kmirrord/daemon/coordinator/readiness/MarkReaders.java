// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupMember;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.MarkDelivery;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.BadPatternException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the topics whose consumers deliver control records to their applications, so that a stop without an offset gap can omit the mark
 * when the source is gone (decision 0015). A record stays while its topic does, because such a consumer need not be running. Blocks.
 */
record MarkReaders(Reads reads) {
    private static final Logger LOG = LoggerFactory.getLogger(MarkReaders.class);

    /** By library, its default client id. kafka-python skips control batches since 2.0.6; kafka-go 0.4.50 does not. */
    private static final Map<String, Pattern> CLIENT_IDS = Map.of(
            "kafka-go", Pattern.compile(".* \\(github\\.com/segmentio/kafka-go\\)"),
            "kafka-python", Pattern.compile("kafka-python-([01]\\.[0-9]+\\.[0-9]+|2\\.0\\.[0-5])([^0-9].*)?"));

    /** A failure is left to the next evaluation. The readiness items report its cause. */
    void record() {
        MirrorState state = reads.calls.state();
        try {
            Map<String, String> libraries = librariesByTopic();
            if (!libraries.isEmpty()) {
                state.write(state.readOwn(view -> unrecorded(view, libraries)));
            }
        } catch (MissingEvidenceException | NoAnswerException | BadPatternException e) {
            LOG.debug("mirror {}: failed to look for clients that deliver the mark", state.mirror(), e);
        }
    }

    private List<StateRecord> unrecorded(StateView view, Map<String, String> libraries) {
        long nowMs = reads.calls.nowMs();
        List<StateRecord> records = new ArrayList<>();
        libraries.forEach((topic, library) -> {
            RecordKey key = new RecordKey.MarkDelivery(reads.calls.mirror(), topic);
            if (view.get(key).isEmpty()) {
                records.add(new StateRecord(key, new MarkDelivery(library, nowMs)));
            }
        });
        return Releases.isUpgraded(view, nowMs) ? records : List.of();
    }

    private Map<String, String> librariesByTopic() {
        GroupScope scope = new GroupScope(reads.facts.settings().groups());
        GroupList listed =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().list(scope));
        // Sources before 2.6 do not list whether a group has members.
        Set<String> groups = new HashSet<>(scope.of(listed));
        groups.removeIf(group -> listed.groups().get(group) != GroupList.Kind.ACTIVE
                && !listed.joined().contains(group));
        Map<String, List<GroupMember>> members =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().members(groups));
        Map<String, String> libraries = new HashMap<>();
        members.forEach((group, all) -> library(all).ifPresent(library -> libraries.put(group, library)));
        if (libraries.isEmpty()) {
            return Map.of();
        }
        // Offsets show a group's topics during a rebalance too.
        GroupOffsets offsets =
                reads.source(Reads.Permission.GROUPS, admin -> admin.groups().offsets(libraries.keySet()));
        Map<String, String> byTopic = new HashMap<>();
        libraries.forEach((group, library) -> Stream.concat(
                        members.getOrDefault(group, List.of()).stream().flatMap(member -> member.assigned().stream()),
                        offsets.offsets().getOrDefault(group, Map.of()).keySet().stream())
                .map(TopicPartition::topic)
                .filter(reads.facts.running()::contains)
                .forEach(topic -> byTopic.put(topic, library)));
        return Map.copyOf(byTopic);
    }

    private static Optional<String> library(List<GroupMember> members) {
        return CLIENT_IDS.entrySet().stream()
                .filter(library -> members.stream()
                        .anyMatch(member ->
                                library.getValue().matcher(member.clientId()).matches()))
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }
}
