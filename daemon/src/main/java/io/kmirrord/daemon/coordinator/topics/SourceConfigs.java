// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.RetentionConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.TimestampConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Configs of the source topics that are to be created on the destination.
 *
 * @param configs the configs that a destination topic can have, by topic
 * @param failed why the configs of other topics could not be read
 * @param retention how the retention of the new topics relates to the source's, for operators; empty if there is nothing to report
 * @param replicas replication factors of the topics that do not get the setting {@code replication.factor}
 */
record SourceConfigs(
        Map<String, Map<String, String>> configs,
        Map<String, String> failed,
        String retention,
        Map<String, Short> replicas) {

    /** Reads the configs; blocks. */
    static SourceConfigs read(MirrorCalls calls, ConfigSettings settings, List<SourceTopic> topics) {
        Map<String, Map<String, String>> configs = new HashMap<>();
        Map<String, String> failed = new HashMap<>();
        if (topics.isEmpty()) {
            return new SourceConfigs(configs, failed, "", Map.of());
        }
        TopicConfigs here = here(calls);
        Map<String, String> defaults = here == null ? Map.of() : here.inherited();
        boolean follows = calls.state().readOwn(view -> RetentionConfigs.areFollowedBy(view, calls.mirror()));
        TopicNames naming = calls.facts()
                .map(facts -> TopicNames.of(facts.definition().config()))
                .orElse(TopicNames.SAME);
        RetentionNotes notes = new RetentionNotes(settings, defaults);
        Set<String> names = topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
        Map<String, ConfigAnswer> answers = Map.of();
        String problem = "";
        try {
            answers = there(calls, names);
        } catch (NoAnswerException e) {
            problem = String.valueOf(e.getMessage());
        }
        for (String name : names) {
            ConfigAnswer answer = answers.get(name);
            if (answer != null && answer.configs() != null) {
                Map<String, String> own = TimestampConfigs.withInherited(answer.configs(), defaults, Set.of());
                own.putAll(RetentionConfigs.inherited(answer.configs(), defaults, settings, key -> follows));
                own.keySet().removeIf(key -> here != null && !here.knows(key));
                configs.put(name, own);
                notes.add(name, answer.configs(), own);
            } else {
                failed.put(name, "its configs cannot be read on the source: " + why(naming, name, answer, problem));
            }
        }
        return new SourceConfigs(configs, failed, notes.text(), Map.of());
    }

    /** Returns these configs without the topics that cannot be created for another reason. */
    SourceConfigs failing(Map<String, String> reasons) {
        Map<String, Map<String, String>> left = new HashMap<>(configs);
        left.keySet().removeAll(reasons.keySet());
        Map<String, String> all = new HashMap<>(reasons);
        all.putAll(failed);
        return new SourceConfigs(left, all, retention, replicas);
    }

    /** Adds the replication factors; blocks. A topic is delayed rather than created with too few replicas. */
    SourceConfigs withReplicas(MirrorCalls calls, RecordValue.Mirror definition) {
        if (configs.isEmpty() || !Editions.followsReplicationFactor(definition)) {
            return this;
        }
        try {
            return new SourceConfigs(configs, failed, retention, ReplicationFactors.choose(calls, configs.keySet()));
        } catch (NoAnswerException e) {
            Map<String, String> all = new HashMap<>(failed);
            configs.keySet()
                    .forEach(topic -> all.put(
                            topic,
                            "cannot choose the replication factor of '" + topic + "': " + e.getMessage()
                                    + "; retry, or set replication.factor on the mirror"));
            return new SourceConfigs(Map.of(), all, "", Map.of());
        }
    }

    /**
     * Reads any destination topic to learn which config keys the destination supports. An unsupported key would fail the creation.
     *
     * @return null if they are unknown; the creation then reports the problem
     */
    private static @Nullable TopicConfigs here(MirrorCalls calls) {
        String known = calls.parts().stateTopic();
        try {
            ConfigAnswer answer = calls.parts().configs().read(Set.of(known)).get(known);
            return answer == null ? null : answer.configs();
        } catch (NoAnswerException e) {
            return null;
        }
    }

    private static Map<String, ConfigAnswer> there(MirrorCalls calls, Set<String> names) {
        // If the connection was closed in the meantime, its replacement exists by now.
        return Calls.again(SourceClosedException.class, () -> {
            SourceAdmin source = calls.source().admin();
            return source.configs().read(names);
        });
    }

    private static String why(TopicNames names, String topic, @Nullable ConfigAnswer answer, String problem) {
        if (answer == null || answer.refusal() == null) {
            return problem;
        }
        String onSource = names.source(topic).orElse(topic);
        return answer.refusal().text() + "; "
                + Permission.DESCRIBE_TOPIC_CONFIGS.on(onSource).advice(Role.MIRROR);
    }
}
