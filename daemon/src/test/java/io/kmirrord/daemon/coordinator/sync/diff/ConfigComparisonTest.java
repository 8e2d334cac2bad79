// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigPlan;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigSituation;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Difference.Kind;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.ConfigSettings.OnShrink;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecordValue.ConfigSync;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ConfigComparisonTest {
    private static final long DAY = 86_400_000;

    private Map<String, String> source = Map.of();
    private Map<String, String> here = Map.of();
    private Map<String, String> taken = Map.of();
    private Map<String, String> reported = Map.of();
    private Map<String, String> overrides = Map.of();
    private boolean followed = true;

    private List<Difference> differences() {
        return ConfigComparison.of(
                new ConfigSituation(
                        "a",
                        new TopicConfigs(source, FakeConfigs.INHERITED),
                        new TopicConfigs(here, FakeConfigs.INHERITED),
                        new ConfigSettings(overrides, Set.of("flush.ms"), 30_000, OnShrink.DELAY, DAY),
                        false,
                        new ConfigSync(1, taken, Map.of(), false, 1),
                        false,
                        Map.of(),
                        100 * DAY),
                followed,
                reported);
    }

    private Difference only() {
        assertThat(differences()).hasSize(1);
        return differences().get(0);
    }

    @Test
    void anEquivalentValueInAnotherFormatIsNotADifference() {
        source = Map.of("retention.ms", "1000", "cleanup.policy", "compact,delete");
        here = Map.of("retention.ms", " 1000", "cleanup.policy", "compact, delete");
        assertThat(differences()).isEmpty();
    }

    @Test
    void aDifferenceNeedsAttentionUntilTheNextRoundCorrectsIt() {
        source = Map.of("segment.bytes", "1048576");
        assertThat(only().name()).isEqualTo("a segment.bytes");
        assertThat(only().kind()).isEqualTo(Kind.ONLY_SOURCE);
        assertThat(only().intended()).isFalse();
        assertThat(only().note()).isEqualTo("the next sync applies the source's value");
        followed = false;
        assertThat(only().note()).contains("not synced while no partition");
        reported = Map.of("a segment.bytes", "INVALID_VALUE: too small");
        assertThat(only().note()).isEqualTo("INVALID_VALUE: too small");
        source = Map.of();
        here = Map.of("segment.bytes", "1048576");
        taken = here;
        assertThat(only().kind()).as("removed on the source").isEqualTo(Kind.ONLY_DESTINATION);
        assertThat(only().intended()).isFalse();
    }

    @Test
    void aDeclaredDifferenceIsMarkedAsIntended() {
        source = Map.of("flush.ms", "5", "min.insync.replicas", "2");
        here = Map.of("flush.ms", "9", "segment.bytes", "1048576");
        assertThat(differences())
                .extracting(Difference::note)
                .containsExactly(
                        "not synced: topic.properties.exclude",
                        "follows the source only after a move",
                        "set only on the destination; topic.properties.exclude declares it, but stops syncing the key for every topic of the mirror");
        assertThat(differences()).extracting(Difference::intended).containsExactly(true, true, false);
        overrides = Map.of("segment.bytes", "1048576");
        source = Map.of();
        here = Map.of("segment.bytes", "1048576");
        assertThat(only().note()).isEqualTo("topic.config.segment.bytes of the mirror");
        assertThat(only().intended()).isTrue();
        here = Map.of();
        assertThat(differences()).as("the same on both sides").isEmpty();
    }

    @Test
    void aDelayedShrinkIsIntendedAndAKeyUnknownToTheDestinationIsNot() {
        source = Map.of("retention.ms", "1000");
        here = Map.of("retention.ms", "9000");
        taken = here;
        assertThat(only().note()).startsWith("SHRINK_DELAYED: is 1000 on the source, 9000 on the destination");
        assertThat(only().intended()).isTrue();
        source = Map.of("new.key", "1");
        here = Map.of();
        taken = Map.of();
        assertThat(only().note()).startsWith("UNSUPPORTED_KEY");
        assertThat(only().intended()).isFalse();
    }

    @Test
    void aBrokerDefaultIsOneDifferenceForAllTopicsThatInheritIt() {
        Map<String, String> there = new HashMap<>(FakeConfigs.INHERITED);
        there.put("retention.ms", "-1");
        List<ConfigSituation> situations = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            situations.add(new ConfigSituation(
                    name,
                    new TopicConfigs(Map.of(), there),
                    new TopicConfigs(Map.of(), FakeConfigs.INHERITED),
                    new ConfigSettings(Map.of(), Set.of(), 30_000, OnShrink.DELAY, DAY),
                    false,
                    new ConfigSync(1, Map.of(), Map.of(), false, 1),
                    false,
                    Map.of(),
                    100 * DAY));
        }
        assertThat(ConfigComparison.inherited(situations)).singleElement().satisfies(one -> {
            assertThat(one.name()).isEqualTo("a, b retention.ms");
            assertThat(one.kind()).isEqualTo(Kind.DIFFERS);
            assertThat(one.source()).isEqualTo("-1");
            assertThat(one.destination()).isEqualTo("604800000");
            assertThat(one.note()).startsWith("INHERITED_LESS: the destination retains less data than the source; ");
            assertThat(one.intended()).isFalse();
        });
    }

    @Test
    void aTimestampLimitThatEqualsTheDefaultOfTheSourceIsNoDifference() throws SettingsException {
        String key = "message.timestamp.after.max.ms";
        ConfigSituation now = new ConfigSituation(
                "t",
                new TopicConfigs(Map.of(), Map.of(key, "7")),
                new TopicConfigs(Map.of(key, "7"), Map.of(key, "3600000")),
                MirrorSettings.parse(Map.of("source.profile", "west")).configs(),
                false,
                new RecordValue.ConfigSync(1, Map.of(key, "7"), Map.of(), false, 0),
                false,
                Map.of(),
                0);
        assertThat(ConfigPlan.of(now).change().isEmpty()).isTrue();
        assertThat(ConfigComparison.of(now, true, Map.of())).isEmpty();
    }

    @Test
    void aDefaultOfTheSourceThatTheDestinationRejectsIsADifference() {
        Map<String, String> defaults = new HashMap<>(FakeConfigs.INHERITED);
        defaults.put("retention.ms", "infinite");
        ConfigSituation situation = new ConfigSituation(
                "a",
                new TopicConfigs(Map.of(), defaults),
                new TopicConfigs(Map.of(), FakeConfigs.INHERITED),
                new ConfigSettings(Map.of(), Set.of(), 30_000, OnShrink.DELAY, DAY),
                false,
                new ConfigSync(1, Map.of(), Map.of(), false, 1, new ConfigOrigins(true, Map.of(), null)),
                false,
                Map.of(),
                DAY);
        assertThat(ConfigComparison.of(situation, true, Map.of("a retention.ms", "INVALID_VALUE: not a number")))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.name()).isEqualTo("a retention.ms");
                    assertThat(found.note()).startsWith("INVALID_VALUE");
                    assertThat(found.intended()).isFalse();
                });
    }
}
