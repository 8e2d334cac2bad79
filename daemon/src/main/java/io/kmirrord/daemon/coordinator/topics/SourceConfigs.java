// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.shard.Calls;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.sync.SourceClosedException;
import io.kmirrord.daemon.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.sync.configs.TimestampConfigs;
import io.kmirrord.daemon.sync.configs.TopicConfigs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Configs of topics at the source that are to be created here.
 *
 * @param configs those that a topic here can have, by topic
 * @param failed why those of others could not be read
 */
record SourceConfigs(Map<String, Map<String, String>> configs, Map<String, String> failed) {

    /** Reads; blocks. */
    static SourceConfigs read(MirrorCalls calls, List<SourceTopic> topics) {
        Map<String, Map<String, String>> configs = new HashMap<>();
        Map<String, String> failed = new HashMap<>();
        if (topics.isEmpty()) {
            return new SourceConfigs(configs, failed);
        }
        TopicConfigs here = here(calls);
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
                Map<String, String> own = TimestampConfigs.withInherited(
                        answer.configs(), here == null ? Map.of() : here.inherited(), Set.of());
                own.keySet().removeIf(key -> here != null && !here.knows(key));
                configs.put(name, own);
            } else {
                failed.put(name, "its configs cannot be read on the source: " + why(answer, problem));
            }
        }
        return new SourceConfigs(configs, failed);
    }

    /**
     * Any topic shows which keys this cluster knows; a topic with another would not be created at all.
     *
     * @return null if it is unknown: then the creation reports what is wrong
     */
    private static @Nullable TopicConfigs here(MirrorCalls calls) {
        String known = calls.parts().stateTopic();
        try {
            ConfigAnswer answer =
                    await(() -> calls.parts().configs().read(Set.of(known))).get(known);
            return answer == null ? null : answer.configs();
        } catch (NoAnswerException e) {
            return null;
        }
    }

    private static Map<String, ConfigAnswer> there(MirrorCalls calls, Set<String> names) {
        // Where it was closed meanwhile, the new connection is there by now.
        return Calls.again(SourceClosedException.class, () -> {
            SourceAdmin source = calls.source().admin();
            return await(() -> source.configs().read(names));
        });
    }

    private static String why(@Nullable ConfigAnswer answer, String problem) {
        return answer == null || answer.refusal() == null
                ? problem
                : answer.refusal().text() + "; grant DESCRIBE_CONFIGS on the source topic to the mirror's principal";
    }
}
