// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RoundRulesTest {
    @ParameterizedTest(name = "new {0}, setting {1}, RPO limit {2}: {3}")
    @CsvSource({
        "true,'',-1,100",
        "false,'',-1,0",
        "false,100,-1,100",
        "true,0,-1,0",
        "true,'',0,0",
        "true,'',5000,100",
        "true,1000,5000,500"
    })
    void interval(boolean isNew, String setting, long limitMs, long expectedMs) throws SettingsException {
        Map<String, String> config = new HashMap<>(Map.of("source.bootstrap.servers", "source:9092"));
        if (!setting.isEmpty()) {
            config.put(MirrorSettings.FETCH_INTERVAL, setting);
        }
        RecordValue.Mirror mirror = isNew
                ? Editions.created(config, List.of(), List.of(), 1, 0)
                : new RecordValue.Mirror(config, List.of(), List.of(), List.of(), null, 1, false, 0, 1);
        LongStream limits = limitMs < 0 ? LongStream.empty() : LongStream.of(60_000, limitMs);

        assertThat(RoundRules.intervalMs(mirror, MirrorSettings.parse(config), List.of("orders"), limits))
                .isEqualTo(expectedMs);
    }

    @ParameterizedTest
    @CsvSource({"app-keys-repartition,0", "app-join-subscription-response-topic,0", "app-counts-changelog,100"})
    void aTopicThatKafkaStreamsPurgesEndsTheRounds(String topic, long expectedMs) throws SettingsException {
        Map<String, String> config =
                Map.of("source.bootstrap.servers", "source:9092", MirrorSettings.FETCH_INTERVAL, "100");
        RecordValue.Mirror mirror = Editions.created(config, List.of(), List.of(), 1, 0);
        MirrorSettings settings = MirrorSettings.parse(config);

        assertThat(RoundRules.intervalMs(mirror, settings, List.of("orders", topic), LongStream.empty()))
                .isEqualTo(expectedMs);
    }
}
