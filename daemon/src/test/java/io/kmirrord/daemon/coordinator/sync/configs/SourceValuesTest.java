// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.model.settings.ConfigSettings;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SourceValuesTest {
    @ParameterizedTest
    @CsvSource({
        "delete.retention.ms, -1, 3153600000000",
        "segment.ms, -1, 9223372036854775807",
        "segment.ms, 0, 1",
        "segment.bytes, 8589934592, 2147483647",
        "segment.bytes, 1000, 1048576",
        "max.message.bytes, 4294967295, 2147483647",
        "retention.bytes, 18446744073709551615, 9223372036854775807",
        "retention.ms, -2, -1",
        "min.cleanable.dirty.ratio, -1, 0",
        "max.compaction.lag.ms, -1, 9223372036854775807",
        "compression.type, none, uncompressed",
        "cleanup.policy, none, ''"
    })
    void aValueThatKafkaRejectsIsTranslated(String key, String reported, String expected) {
        assertThat(SourceValues.translated(key, reported)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "delete.retention.ms, 0",
        "delete.retention.ms, 9223372036854775807",
        "delete.retention.ms, ''",
        "retention.ms, -1",
        "retention.bytes, -2",
        "min.cleanable.dirty.ratio, 0.2",
        "segment.ms, infinite",
        "write.caching, none"
    })
    void anyOtherValueIsKept(String key, String value) {
        assertThat(SourceValues.translated(key, value)).isEqualTo(value);
    }

    @Test
    void aSourceWithoutCleanupByDefaultGetsNoneOnTheDestination() {
        FakeConfigs redpanda = new FakeConfigs();
        redpanda.inherit("cleanup.policy", "none");
        redpanda.set("a", "segment.ms", "-1");
        redpanda.set("a", "redpanda.remote.write", "true");
        redpanda.set("a", "retention.local.target.ms", "1000");
        ConfigAnswer response = Objects.requireNonNull(
                new SourceValues(redpanda).read(Set.of("a")).get("a"));
        TopicConfigs source = Objects.requireNonNull(response.configs());
        ConfigSettings settings = new ConfigSettings(Map.of(), Set.of(), 1, ConfigSettings.OnShrink.DELAY, 1);
        assertThat(settings.wanted(source.own())).isEqualTo(Map.of("segment.ms", "9223372036854775807"));
        assertThat(RetentionConfigs.inherited(source, FakeConfigs.INHERITED, settings, key -> true))
                .isEqualTo(Map.of("cleanup.policy", ""));
    }
}
