// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimestampConfigsTest {
    private static final String TYPE = "message.timestamp.type";
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String DIFFERENCE = "message.timestamp.difference.max.ms";
    private static final String MAX = "9223372036854775807";
    private static final Map<String, String> KAFKA_4 = Map.of(TYPE, "CreateTime", BEFORE, MAX, AFTER, "3600000");

    private static Map<String, String> of(Map<String, String> own, Map<String, String> inherited, String... local) {
        return TimestampConfigs.withInherited(new TopicConfigs(own, inherited), KAFKA_4, Set.of(local));
    }

    @Test
    void equalDefaultsAddNothing() {
        assertThat(of(Map.of(), KAFKA_4)).isEmpty();
        assertThat(of(Map.of(TYPE, "LogAppendTime"), KAFKA_4)).isEqualTo(Map.of(TYPE, "LogAppendTime"));
    }

    @Test
    void differentDefaultsAreSetUnlessTheOperatorChoseAValue() {
        Map<String, String> kafka39 = Map.of(TYPE, "LogAppendTime", BEFORE, MAX, AFTER, MAX, DIFFERENCE, MAX);
        assertThat(of(Map.of(), kafka39)).isEqualTo(Map.of(TYPE, "LogAppendTime", AFTER, MAX));
        assertThat(of(Map.of(), kafka39, AFTER)).isEqualTo(Map.of(TYPE, "LogAppendTime"));
    }

    @Test
    void theLimitOfOlderSourcesAppliesToDirectionsWithoutTheirOwn() {
        assertThat(of(Map.of(DIFFERENCE, "5"), Map.of(TYPE, "CreateTime", DIFFERENCE, MAX)))
                .containsEntry(BEFORE, "5")
                .containsEntry(AFTER, "5");
        assertThat(of(Map.of(AFTER, "9"), Map.of(BEFORE, MAX, AFTER, MAX, DIFFERENCE, "5")))
                .isEqualTo(Map.of(BEFORE, "5", AFTER, "9"));
    }
}
