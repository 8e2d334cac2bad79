// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TopicConfigsTest {
    @Test
    void topicsWithEqualDefaultsShareThem() {
        Map<String, String> defaults = new HashMap<>(Map.of("retention.ms", "7"));
        TopicConfigs one = new TopicConfigs(Map.of(), defaults);
        TopicConfigs other = new TopicConfigs(Map.of("retention.ms", "1"), new HashMap<>(defaults));
        defaults.put("retention.ms", "8");
        TopicConfigs later = new TopicConfigs(Map.of(), defaults);

        assertThat(other.inherited()).isSameAs(one.inherited()).isEqualTo(Map.of("retention.ms", "7"));
        assertThat(later.inherited()).isEqualTo(Map.of("retention.ms", "8"));
    }

    @Test
    void completedDefaultsAreSharedToo() {
        TopicConfigs plain = new TopicConfigs(Map.of(), Map.of("retention.ms", "7"));
        TopicConfigs overriding = new TopicConfigs(Map.of("retention.ms", "1"), Map.of("retention.ms", ""));

        assertThat(DestinationConfigs.completed(overriding, plain).inherited()).isSameAs(plain.inherited());
    }
}
