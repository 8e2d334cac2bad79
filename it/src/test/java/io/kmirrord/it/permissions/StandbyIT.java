// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Guards I26: after a silent change, either the failover succeeds, or {@code check} names the cause and its advice cures it. */
@Tag("standby")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class StandbyIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Standby standby;

    @BeforeAll
    static void start() {
        standby = Standby.start(CLUSTERS);
    }

    /** The property {@code standby.faults} selects faults by a regular expression. */
    static Stream<SilentFault> faults() {
        return SilentFault.all()
                .filter(fault -> Pattern.compile(System.getProperty("standby.faults", ""))
                        .matcher(fault.name())
                        .find());
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Order(2)
    void aFaultIsHarmlessOrNamed(SilentFault fault) throws Exception {
        String topic = standby.newTopic();
        AutoCloseable cure = fault.change().apply(standby);
        try (cure) {
            if (fault.printed().isEmpty()) {
                standby.failsOver(topic);
                return;
            }
            Console check = standby.run("check west --strict --timeout 30s");
            assertThat(check.out())
                    .as(fault.name())
                    .contains(fault.printed())
                    .doesNotContain("Ready for a disaster", "release", "longer --timeout");
            assertThat(check.exitCode()).isEqualTo(ExitCode.PARTIAL);
        }
        standby.awaitReady();
        standby.failsOver(topic);
    }

    @Test
    void aFaultBecomesAFindingWithoutACheckAndBlocksNoFailover() throws Exception {
        String topic = standby.newTopic();
        String cause = "it runs without a storage bridge";
        AutoCloseable cure = SilentFault.withoutAgent(standby);
        try (cure) {
            Standby.soon()
                    .atMost(Duration.ofMinutes(5))
                    .untilAsserted(
                            () -> assertThat(page("/readyz")).contains(cause).doesNotContain("\"ok\""));
            Standby.soon().untilAsserted(() -> {
                assertThat(page("/metrics"))
                        .containsPattern("kmirrord_findings.*REHEARSAL_FAILED.*CONTROLLER_UNUSABLE.* 1");
                assertThat(List.of("list", "describe west", "plan failover west"))
                        .allSatisfy(command ->
                                assertThat(standby.run(command).out()).containsIgnoringWhitespaces(cause));
            });
            standby.failsOver(topic);
        }
        Standby.soon().untilAsserted(() -> assertThat(page("/readyz")).contains("\"ok\""));
    }

    @Test
    void aFailoverThatTimesOutNamesTheCause() {
        String topic = standby.newTopic();
        List<AclBinding> right = SilentFault.rights().stream()
                .filter(acl -> acl.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID)
                .toList();
        standby.acls(false, right);
        Console failover = standby.run("failover west --yes --timeout 30s --topics " + topic);
        standby.acls(true, right);
        assertThat(failover.out())
                .contains("needs WRITE on the transactional ids")
                .doesNotContain("longer --timeout");
        standby.failsOver(topic);
    }

    @Test
    void offsetsThatTheDaemonMayNotCommitRuleOutReady() {
        String topic = standby.newTopic();
        List<AclBinding> right = SilentFault.rights().stream()
                .filter(acl -> acl.pattern().resourceType() == ResourceType.GROUP
                        && acl.entry().operation() == AclOperation.READ)
                .toList();
        standby.acls(false, right);
        try {
            standby.commit("late", topic);
            Standby.soon()
                    .untilAsserted(
                            () -> assertThat(standby.run("check west").out()).contains("Not ready for a disaster"));
            // The check tests the permission itself, whereas describe reports the last sync.
            Console sync = standby.run("sync west");
            assertThat(standby.run("describe west --all").out())
                    .as("%s", sync)
                    .containsIgnoringWhitespaces("--allow-principal User:kmirrord --operation Read --group late");
        } finally {
            standby.acls(true, right);
        }
        standby.awaitReady();
        standby.failsOver(topic);
        try (Places groups = new Places(standby.site.cluster())) {
            assertThat(groups.offset("late", new TopicPartition(topic, 0))).isGreaterThanOrEqualTo(10);
        }
    }

    @Test
    void aForgottenTopicIsNamedUntilItIsStartedOrExcluded() {
        String group = standby.newTopic();
        for (String topic : List.of("orders-paid", "clicks")) {
            Records.create(standby.source, topic, 1, 1);
            Records.write(standby.source, topic, 1, 10);
            standby.commit(group, topic);
        }
        String report = standby.run("check west").out();
        standby.succeeds("start west --topics orders-paid");
        standby.succeeds("config west --add-exclude clicks");
        assertThat(report).contains("no mirror has (clicks, orders-paid; group " + group + ")");
        standby.awaitReady();
    }

    @Test
    @Order(1)
    void rehearsalsLeaveNothingBehind() {
        standby.newTopic();
        // The start of a topic can still add records. Whatever a rehearsal added would fail every attempt.
        Standby.soon().untilAsserted(() -> {
            Set<String> keys = stateKeys();
            long metadataEnd = standby.quorum().highWatermark();
            for (int round = 0; round < 5; round++) {
                standby.succeeds("check west --strict");
            }
            assertThat(standby.quorum().highWatermark()).isEqualTo(metadataEnd);
            assertThat(stateKeys()).isNotEmpty().isSubsetOf(keys);
        });
    }

    /** Returns the keys that compaction would keep. */
    private static Set<String> stateKeys() {
        Set<String> keys = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                standby.site.cluster().client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, StatePartitions.COUNT)
                    .mapToObj(partition -> new TopicPartition("__mirror_state", partition))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment());
            Standby.soon().pollInterval(Duration.ofMillis(1)).until(() -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    if (record.value() == null) {
                        keys.remove(record.key());
                    } else {
                        keys.add(record.key());
                    }
                }
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return keys;
    }

    private static String page(String path) throws IOException, InterruptedException {
        return DaemonPages.read(standby.site.daemon(), path);
    }
}
