// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.groups;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/** A combination of a group state and a topic state on the destination. Each combination has its own group. */
record GroupCell(InTopic in, IsGroup is) {

    /** The changes to a topic before the source's groups advance. */
    enum InTopic {
        MIRRORING,
        PAUSED,
        STOPPED,
        FAILED,
        /** The topic exists on both clusters, and does not belong to the mirror. */
        LOCAL;

        String topic() {
            return "topic-" + lower(this);
        }

        TopicPartition partition() {
            return new TopicPartition(topic(), 0);
        }

        boolean isMirrors() {
            return this != LOCAL;
        }
    }

    /** The state of a group on the destination before the source's group advances. */
    enum IsGroup {
        ABSENT,
        /** The sync created the group's offset. Nothing is synced for a local topic. */
        SYNCED,
        BY_HAND,
        CLASSIC_MEMBER,
        CONSUMER_MEMBER,
        SHARE,
        /** The group existed, and was deleted. */
        DELETED
    }

    /** Returns all combinations with these group states. */
    static List<GroupCell> all(IsGroup... states) {
        return Arrays.stream(states)
                .flatMap(state -> Arrays.stream(InTopic.values()).map(topic -> new GroupCell(topic, state)))
                .toList();
    }

    String group() {
        return "group-" + lower(is) + "-in-" + lower(in);
    }

    TopicPartition partition() {
        return in.partition();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
