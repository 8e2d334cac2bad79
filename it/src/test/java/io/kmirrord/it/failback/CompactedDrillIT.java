// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.model.view.StateView;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A drill on west overwrites a key of a compacted topic. West's third broker is down. */
@Tag("failback")
final class CompactedDrillIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static UnevenSites sites;

    @BeforeAll
    static void start() throws Exception {
        sites = UnevenSites.start(CLUSTERS);
        for (String topic : List.of("held", "lapsed", "taken")) {
            TopicPartition log = new TopicPartition(topic, 0);
            Records.create(sites.east().cluster(), new NewTopic(topic, 1, (short) 1).configs(UnevenSites.COMPACTED));
            UnevenSites.write(sites.east(), log, 0, "a", "b");
            sites.run(ExitCode.OK, "west create " + topic + " --source east --set replication.factor=3");
            sites.run(ExitCode.OK, "west start " + topic + " --topics " + topic);
            sites.awaitEqual(log, 1, 2, 3);
        }
        sites.west().cluster().node(3).stop();
    }

    /** Returns once both cleaners have compacted another topic that got the same writes later. */
    private TopicPartition overwriteInADrill(String topic) throws Exception {
        TopicPartition log = new TopicPartition(topic, 0);
        TopicPartition witness = sites.create("witness-" + topic, UnevenSites.COMPACTED, 1, 2);
        UnevenSites.write(sites.west(), witness, 0, "a", "b");
        sites.run(ExitCode.OK, "west failover " + topic + " --drill --yes");
        for (TopicPartition each : List.of(log, witness)) {
            UnevenSites.write(sites.west(), each, 80, "b");
            UnevenSites.write(sites.west(), each, 82, "test");
        }
        awaitCompacted(witness);
        for (int broker : List.of(1, 2)) {
            assertThat(UnevenSites.offsets(sites.west(), broker, log)).contains(1L);
        }
        return log;
    }

    private static void awaitCompacted(TopicPartition log) {
        for (int broker : List.of(1, 2)) {
            UnevenSites.eventually(() ->
                    assertThat(UnevenSites.offsets(sites.west(), broker, log)).doesNotContain(1L));
        }
    }

    private static void rebuildEveryReplica(TopicPartition log) throws Exception {
        for (List<Integer> replicas : List.of(List.of(1), List.of(2), List.of(2, 1))) {
            sites.west()
                    .offsets()
                    .admin()
                    .alterPartitionReassignments(Map.of(log, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            sites.awaitInSync(log, replicas.toArray(Integer[]::new));
        }
    }

    private static void requireSourceTableAfterPromotion(TopicPartition log) throws Exception {
        sites.awaitEqual(log, 1, 2);
        sites.run(ExitCode.OK, "west promote " + log.topic() + " --yes --quiet-period 1s");
        UnevenSites.write(sites.west(), log, 84, "c");
        assertThat(Tables.of(sites.west(), log)).isEqualTo(Map.of("a", "minute 0", "b", "minute 0", "c", "minute 84"));
    }

    @Test
    void theHoldKeepsTheKeyOnRebuiltReplicas() throws Exception {
        TopicPartition log = overwriteInADrill("held");
        rebuildEveryReplica(log);

        assertThat(sites.run(ExitCode.OK, "west end-drill held --yes")).contains("records cut: 2 (");
        requireSourceTableAfterPromotion(log);
    }

    /** A drill of an earlier release has no hold, and a hold expires without daemons. */
    @Test
    void withoutAHoldRebuiltReplicasAreReplicatedFromScratch() throws Exception {
        TopicPartition log = overwriteInADrill("lapsed");
        StateView.DesiredTopic topic = sites.west()
                .mirrors()
                .read(view -> view.desiredTopic("lapsed", "lapsed").orElseThrow());
        try (BridgeClient bridge =
                BridgeClients.connect(ClientConfig.of(sites.west().bridges().socket(1), "it"))) {
            bridge.hello().get();
            bridge.send(
                            new Request.HoldCompaction(
                                    new MirrorRef("lapsed", topic.generation()),
                                    Objects.requireNonNull(topic.topicId()),
                                    0,
                                    false),
                            Response.Written.class)
                    .get();
        }
        awaitCompacted(log);
        // The new replicas then get no cleaner checkpoint.
        new TopicChanges(sites.west().offsets().admin()).set("lapsed", Map.of("min.cleanable.dirty.ratio", "1"));
        rebuildEveryReplica(log);

        assertThat(sites.run(ExitCode.OK, "west end-drill lapsed --dry-run"))
                .contains("logs to replace", "a replica was rebuilt", "--overwrite-local");
        assertThat(sites.run(ExitCode.REFUSED, "west end-drill lapsed --yes")).contains("--overwrite-local");
        sites.run(ExitCode.OK, "west end-drill lapsed --yes --overwrite-local");
        requireSourceTableAfterPromotion(log);
    }

    @Test
    void aRealFailoverEndsTheHold() throws Exception {
        TopicPartition log = overwriteInADrill("taken");

        sites.run(ExitCode.OK, "west failover taken --yes");

        awaitCompacted(log);
        assertThat(Tables.of(sites.west(), log)).containsEntry("b", "minute 80");
    }
}
