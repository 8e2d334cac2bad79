// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.ConfigSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The config syncs of two clusters that mirror one topic in turn. */
final class OwnConfigsTest extends TwoClusters {
    private static final String RETENTION = "retention.ms";
    private static final String POLICY = "cleanup.policy";

    @Test
    void overridesAndLocalConfigsStayOnTheirClusterThroughARoundTrip() {
        Map<String, String> ofWest = Map.of(RETENTION, "-1", "segment.ms", "70000", "flush.ms", "9");
        ofWest.forEach((key, value) -> west.configs.set("t", key, value));
        east.define(Map.of("topic.config.retention.ms", "1000", "topic.config.segment.ms", "900000"));
        east.create(true);
        east.configs.set("t", "max.message.bytes", "2000000");
        Map<String, String> ofEast = east.settled();
        assertThat(ofEast).containsEntry(RETENTION, "1000").containsEntry("flush.ms", "9");

        west.follow();
        assertThat(west.settled()).isEqualTo(ofWest);
        assertThat(west.origins().hasOwnRetention()).isTrue();
        assertThat(west.round())
                .as("the larger batches of east are not declared")
                .containsExactly("OWN_RETENTION", "BREAKS_CLIENTS");

        east.follow();
        assertThat(east.settled()).isEqualTo(ofEast);
        assertThat(east.origins().hasOwnRetention()).isFalse();
        east.define(Map.of());
        assertThat(east.settled()).as("without the overrides").containsAllEntriesOf(ofWest);
    }

    @Test
    void changesOnTheActiveClusterAreSyncedUnlessTheClustersDiffered() {
        west.configs.set("t", RETENTION, "-1");
        east.define(Map.of("topic.config.retention.ms", "1000"));
        east.create(true);
        east.round();
        east.configs.set("t", "max.message.bytes", "5000000");
        west.follow();
        west.round();
        east.configs.set("t", RETENTION, "2000");
        assertThat(west.settled()).isEqualTo(Map.of(RETENTION, "-1", "max.message.bytes", "5000000"));
    }

    @Test
    void aRecordOfAnEarlierReleaseStillProtectsTheRetentionOfTheFormerSource() {
        west.configs.set("t", RETENTION, "-1");
        east.follow();
        east.configs.set("t", RETENTION, "1000");
        west.follow();
        assertThat(west.settled()).isEqualTo(Map.of(RETENTION, "-1"));
        assertThat(west.origins().hasOwnRetention()).isTrue();
    }

    @Test
    void compactionThatWasEnabledAfterTheFailoverAppliesWithoutDelay() {
        east.create(true);
        east.round();
        east.configs.set("t", POLICY, "compact");
        west.follow();

        assertThat(west.round()).isEmpty();
        assertThat(west.configs.own("t")).isEqualTo(Map.of(POLICY, "compact"));
    }

    @ParameterizedTest
    @CsvSource(
            value = {"delete", "unset"},
            nullValues = "unset")
    void compactionThatWasDisabledEndsWithoutDelayAndTheRetentionWaits(@Nullable String policy) {
        west.configs.set("t", POLICY, "compact");
        east.configs.set("t", POLICY, "compact");
        east.create(true);
        east.round();
        east.configs.set("t", POLICY, policy);
        west.follow();
        west.round();

        assertThat(west.configs.own("t")).containsEntry(RETENTION, "-1").doesNotContainEntry(POLICY, "compact");
        assertThat(west.round()).containsExactly("OWN_RETENTION", "SHRINK_DELAYED");
        assertThat(west.settled()).isEqualTo(east.configs.own("t"));
    }

    @ParameterizedTest
    @CsvSource(
            value = {"9000", "-1", "unset"},
            nullValues = "unset")
    void aRetentionThatIsRaisedLaterIsFollowed(@Nullable String raised) {
        west.configs.set("t", RETENTION, "5000");
        east.create(true);
        east.settled();
        east.configs.set("t", RETENTION, "1000");
        west.follow();
        assertThat(west.settled()).isEqualTo(Map.of(RETENTION, "5000"));

        east.configs.set("t", RETENTION, raised);
        assertThat(west.round()).containsExactly("OWN_RETENTION");
        assertThat(west.settled()).isEqualTo(east.configs.own("t"));
    }

    @ParameterizedTest
    @CsvSource({"delete, compact", "compact, delete"})
    void aFormerSourceRemovesNothingWhileALaterChangeOfThePolicyIsDelayed(String before, String after) {
        west.configs.set("t", POLICY, before);
        east.configs.set("t", POLICY, before);
        east.create(true);
        east.round();
        west.follow();
        west.round();
        east.configs.set("t", POLICY, after);
        west.round();

        assertThat(west.round()).contains("SHRINK_DELAYED").doesNotContain("RETAINS_LESS", "RECORDS_REMOVED");
        assertThat(west.configs.own("t")).containsEntry(POLICY, "delete").containsEntry(RETENTION, "-1");
        assertThat(west.settled()).containsEntry(POLICY, after);
        assertThat(west.settled()).isEqualTo(Map.of(POLICY, after));
    }

    @ParameterizedTest
    @CsvSource({
        "delete, cleanup.policy, compact, retention.ms",
        "compact, cleanup.policy, delete, min.compaction.lag.ms",
        "delete, retention.ms, 999999999999, retention.ms"
    })
    void theStartRaisesLimitsBeforeTheFirstSync(String policy, String key, String value, String limit) {
        for (Cluster cluster : List.of(west, east)) {
            cluster.configs.set("t", POLICY, policy);
            cluster.configs.set("t", RETENTION, "1000");
        }
        east.create(true);
        east.round();
        east.configs.set("t", key, value);
        west.follow();
        new RaisedRetention("m", () -> east.configs, west::former, west.configs)
                .apply(Map.of("t", ID), new ConfigSettings(Map.of(), Set.of(), 1, ConfigSettings.OnShrink.DELAY, 1));

        assertThat(west.configs.own("t"))
                .containsEntry(POLICY, policy)
                .containsEntry(limit, key.equals(limit) ? value : RaisedRetention.SUSPENDED);
        west.round();
        west.round();
        assertThat(west.configs.own("t")).containsEntry(key, value).doesNotContainValue(RaisedRetention.SUSPENDED);
        assertThat(west.settled()).isEqualTo(east.configs.own("t"));
    }

    @Test
    void compactionThatWasSetOnTheMirrorTopicIsReportedAndDoesNotReachTheOnlyCompleteLog() {
        east.create(true);
        east.configs.set("t", POLICY, "compact");
        east.round();
        west.follow();

        assertThat(west.settled()).isEmpty();
        assertThat(west.round()).containsExactly("RETAINS_LESS");
    }

    @Test
    void aLongerRetentionThatWasDeclaredForTheOtherClusterIsNoFinding() {
        east.define(Map.of("topic.config.retention.ms", "-1"));
        east.create(true);
        east.round();
        west.follow();

        assertThat(west.settled()).isEmpty();
        assertThat(west.round()).isEmpty();
    }

    @Test
    void aFormerSourceWithEqualRetentionFollowsDeletions() {
        east.create(true);
        east.round();
        west.follow();
        assertThat(west.round()).isEmpty();
        assertThat(west.origins().hasOwnRetention()).isFalse();
    }

    @Test
    void nothingIsSyncedWhileTheSourcesStateIsUnreadable() {
        east.create(true);
        east.configs.set("t", "segment.ms", "900000");
        east.round();
        east.readable = false;
        west.follow();
        assertThat(west.round()).containsExactly("UNREADABLE");
        east.readable = true;
        assertThat(west.settled()).isEmpty();
    }

    @Test
    void theSourcesDefaultRetentionIsFollowedAndNeverBecomesAConfigOfTheSource() {
        west.configs.inherit(RETENTION, "-1");
        east.create(true);
        assertThat(east.round()).isEmpty();
        assertThat(east.configs.own("t")).isEqualTo(Map.of(RETENTION, "-1"));

        west.follow();
        assertThat(west.settled()).isEmpty();
        assertThat(west.origins().hasOwnRetention()).isFalse();

        east.follow();
        assertThat(east.settled()).isEqualTo(Map.of(RETENTION, "-1"));
        west.configs.inherit(RETENTION, "900000000");
        assertThat(east.round()).containsExactly("SHRINK_DELAYED");
        assertThat(east.settled()).isEqualTo(Map.of(RETENTION, "900000000"));
    }

    @Test
    void aSourceThatCompactsByDefaultIsNotMirroredIntoATopicThatDeletes() {
        west.configs.inherit("cleanup.policy", "compact");
        west.configs.inherit("delete.retention.ms", "999999999");
        east.create(true);
        assertThat(east.settled()).isEqualTo(Map.of("cleanup.policy", "compact", "delete.retention.ms", "999999999"));
    }

    @Test
    void aMirrorOfAnEarlierReleaseGetsAFindingInstead() {
        west.configs.inherit(RETENTION, "-1");
        east.create(false);
        assertThat(east.settled()).isEmpty();
        assertThat(east.round()).containsExactly("INHERITED_LESS");
        assertThat(east.state.<Boolean>ask(view -> RetentionConfigs.areFollowedBy(view, "m")))
                .isFalse();
    }

    @Test
    void aTopicThatReturnsToTheSourcesDefaultDoesNotFallToTheDestinations() {
        west.configs.inherit(RETENTION, "-1");
        west.configs.set("t", RETENTION, "900000000");
        east.create(false);
        east.round();
        west.configs.set("t", RETENTION, null);
        assertThat(east.settled()).isEqualTo(Map.of(RETENTION, "-1"));
    }

    @Test
    void aDefaultThatKafkaHidesIsReadFromAnotherTopic() {
        Map<String, ConfigAnswer> answers = Map.of(
                "t", new ConfigAnswer(new TopicConfigs(Map.of(RETENTION, "-1"), Map.of(RETENTION, "")), null),
                "plain", new ConfigAnswer(new TopicConfigs(Map.of(), Map.of(RETENTION, "604800000")), null));
        ClusterConfigs kafka = new ClusterConfigs() {
            @Override
            public Map<String, ConfigAnswer> read(Set<String> topics) {
                Map<String, ConfigAnswer> some = new HashMap<>(answers);
                some.keySet().retainAll(topics);
                return some;
            }

            @Override
            public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
                return Map.of();
            }
        };
        assertThat(new DestinationConfigs(kafka, "plain").read(Set.of("t")))
                .isEqualTo(Map.of(
                        "t",
                        new ConfigAnswer(
                                new TopicConfigs(Map.of(RETENTION, "-1"), Map.of(RETENTION, "604800000")), null)));
    }
}
