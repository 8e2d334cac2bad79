// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The effect of one topic's effective configs on the records of {@link PlainClients}. Immutable. */
record TopicRules(int partitions, Map<String, String> configs) {
    /** Longer than any history. */
    private static final Duration HORIZON = Duration.ofHours(1);

    /** More than any partition of a history holds. */
    private static final long LARGE_BYTES = 1_000_000;

    /** Returns the rules of each topic that the cluster has. */
    static Map<String, TopicRules> of(Observer cluster) {
        Map<String, TopicRules> rules = new TreeMap<>();
        cluster.partitions().stream()
                .collect(Collectors.groupingBy(TopicPartition::topic))
                .forEach((topic, all) -> rules.put(topic, new TopicRules(all.size(), cluster.configs(topic))));
        return rules;
    }

    /** A record is superseded if its partition has a later one with the same key. */
    boolean mayRemove(Duration age, boolean superseded) {
        String policy = config("cleanup.policy");
        return expires(age)
                || (policy.contains("delete") && isBelow("retention.bytes", LARGE_BYTES))
                || (policy.contains("compact") && superseded);
    }

    boolean expires(Duration age) {
        return config("cleanup.policy").contains("delete")
                && isBelow("retention.ms", age.plus(HORIZON).toMillis());
    }

    boolean admits(Duration age) {
        boolean tooOld = config("message.timestamp.type").equals("CreateTime")
                && isBelow("message.timestamp.before.max.ms", age.toMillis());
        return !tooOld && !isBelow("max.message.bytes", PlainClients.VALUE_BYTES);
    }

    String retention() {
        return Stream.of("cleanup.policy", "retention.ms", "retention.bytes")
                .map(key -> key + "=" + config(key))
                .collect(Collectors.joining(" "));
    }

    private boolean isBelow(String key, long bound) {
        long limit = Long.parseLong(config(key));
        return limit >= 0 && limit < bound;
    }

    private String config(String key) {
        return Objects.requireNonNull(configs.get(key), key);
    }
}
