// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static io.kmirrord.it.failback.UnevenSites.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.AclCommands;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reports name what a mirror leaves behind or cannot see. West, with three brokers and Kafka's sample offsets topic, mirrors east. */
@Tag("failback")
@Timeout(600)
final class LeftBehindIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws IOException {
        sites = UnevenSites.start(
                CLUSTERS,
                UnevenSites.cluster().property("offsets.topic.replication.factor", "1"),
                AclTable.authorized(UnevenSites.cluster()).property("allow.everyone.if.no.acl.found", "true"));
    }

    private static TopicPartition onEast(String topic, String... keys) throws Exception {
        Records.create(sites.east().cluster(), topic, 1, 1);
        TopicPartition partition = new TopicPartition(topic, 0);
        write(sites.east(), partition, 0, keys);
        return partition;
    }

    @Test
    void topicsWithTwoUnderscoresHiddenTopicsAndWeakInternalTopicsAreNamed() throws Exception {
        TopicPartition heartbeats = onEast("__debezium-heartbeat.shop", "beat");
        onEast("__canary");
        sites.run(ExitCode.OK, "west create shop --source east --topics __.* --set replication.factor=3");
        assertThat(sites.run(ExitCode.OK, "west start shop")).contains("__canary");
        awaitEnd(sites.west(), heartbeats, 1);
        eventually(() -> assertThat(sites.output("west describe shop")).contains("INTERNAL_TOPIC", "__canary"));
        assertThat(sites.output("west plan promote shop")).contains("__canary");
        assertThat(sites.output("west check shop --all"))
                .containsIgnoringWhitespaces("offsets.topic.replication.factor", "a replication factor of 1")
                .doesNotContain("__transaction_state has");
        sites.run(ExitCode.OK, "west config shop --add-exclude __canary");

        try (Places groups = new Places(sites.east().cluster());
                AclTable acls = new AclTable(sites.east().cluster())) {
            groups.commit("reader", heartbeats, 1);
            eventually(() -> assertThat(sites.output("west check shop --all"))
                    .containsIgnoringWhitespaces("__consumer_offsets has a replication factor of 1")
                    .containsPattern("Ready: .*topics.*failback"));
            acls.put(AclCommands.parse("acl --allow-principal User:app --operation Read --topic reader-changelog")
                    .toArray(AclBinding[]::new));
            eventually(() -> assertThat(sites.output("west check shop --all"))
                    .containsIgnoringWhitespaces("DESCRIBE on topic reader-changelog"));
        }
        sites.run(ExitCode.OK, "west promote shop --yes");
        write(sites.west(), heartbeats, 1, "moved");
    }

    @Test
    void historyThatTheStandbyNeverHadIsNotPrunedAfterAReplay() throws Exception {
        TopicPartition clicks = onEast("clicks", "old0", "old1");
        sites.run(ExitCode.OK, "west create late --source east --topics clicks");
        sites.run(ExitCode.OK, "west start late --from latest");
        write(sites.east(), clicks, 1, "common");
        awaitEnd(sites.west(), clicks, 3);
        sites.run(ExitCode.OK, "west pause late");
        write(sites.east(), clicks, 2, "lost");
        sites.run(ExitCode.OK, "west failover late --yes --accept SOURCE_RUNNING");
        write(sites.west(), clicks, 2, "after0", "after1", "after2");
        // Without a common record, the failback replicates from scratch.
        new TopicChanges(sites.west().offsets().admin()).deleteBefore(clicks, 5);
        Matcher loss = Pattern.compile("--confirm-loss \\d+").matcher(sites.output("west plan failback late"));
        assertThat(loss.find()).isTrue();
        String failback =
                sites.run(ExitCode.OK, "west failback late --yes --active west --overwrite-local " + loss.group());
        Matcher replay = Pattern.compile("`mirrorctl --cluster (east salvage replay (\\S+)[^`]*)`")
                .matcher(failback);
        assertThat(replay.find()).as(failback).isTrue();

        sites.run(ExitCode.OK, replay.group(1));
        assertThat(sites.run(ExitCode.OK, "east salvage prune " + replay.group(2) + " --older-than 1ms"))
                .contains("skipped clicks-0/", "records before its LMO");
    }
}
