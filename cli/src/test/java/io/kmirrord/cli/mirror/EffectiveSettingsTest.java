// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EffectiveSettingsTest {
    private final FakeCluster cluster = new FakeCluster();

    private RecordValue.Mirror define(int edition, Map<String, String> config) {
        RecordValue.Mirror mirror =
                new RecordValue.Mirror(config, List.of(), List.of(), List.of(), null, 1, false, 1, edition);
        cluster.state.seed(new StateRecord(new RecordKey.Mirror("west", 1, "op"), mirror));
        return mirror;
    }

    private List<String> rows() {
        return cluster.run("config", "west", "--all")
                .out()
                .replaceAll(" +", " ")
                .lines()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"0, OLDER_DEFAULT, -1 OLDER_DEFAULT", "1, OLDER_DEFAULT, - DEFAULT", "2, DEFAULT, - DEFAULT"})
    void theDefaultsAreThoseThatTheDaemonsUse(int edition, String origin, String replicas) throws SettingsException {
        RecordValue.Mirror mirror = define(edition, Map.of("source.profile", "west"));
        long interval = Editions.fetchIntervalMs(mirror, MirrorSettings.parse(mirror.config()));

        assertThat(rows())
                .contains(
                        "fetch.interval.ms " + interval + " " + origin,
                        "replication.factor " + replicas,
                        "source.profile west SET",
                        "on.gap continue DEFAULT");
        assertThat(cluster.run("config", "west").out().contains("fetch.interval.ms=0"))
                .isEqualTo(interval == 0);
        assertThat(rows().toString().contains("cluster-local tools"))
                .isNotEqualTo(Editions.skipsAsTooling(mirror, "strimzi.cruisecontrol.metrics"));
    }

    @Test
    void everyStoredValueIsShownEvenIfItIsInvalidOrOfALaterRelease() {
        define(
                0,
                Map.of(
                        "fetch.interval.ms",
                        "soon",
                        "replication.factor",
                        "2",
                        "topic.config.flush.ms",
                        "5",
                        "later",
                        "x"));

        assertThat(rows())
                .contains(
                        "fetch.interval.ms soon SET",
                        "replication.factor 2 SET",
                        "topic.config.flush.ms 5 SET",
                        "later x SET")
                .noneMatch(row -> row.contains("KEY") || row.contains("OLDER_DEFAULT"));
    }
}
