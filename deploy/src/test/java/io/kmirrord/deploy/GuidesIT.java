// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two clusters without kmirrord, and an operator who only follows the guides: the operator installs the packages, mirrors a topic, runs a
 * drill, loses the source, fails back to it, and moves once more without loss.
 */
@Tag("packages")
final class GuidesIT {
    private static final String TOPIC = "orders";
    private static final String REFUNDS = "refunds";
    private static final String MIRRORCTL = "mirrorctl --bootstrap-server kafka-1.east:9092 ";
    private static final String LIST = "mirrorctl --cluster east list";
    private static final String DENY_WRITES = "kafka-acls.sh --bootstrap-server kafka-1.west:9092 --add"
            + " --deny-principal 'User:*' --operation Write --topic orders";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);

    @TempDir
    Path folder;

    @Test
    @Timeout(1800)
    void theGuidesLeadFromThePackagesToAFailoverAndBack() throws Exception {
        Host.assumePossible(folder);
        try (KafkaHost west = KafkaHost.start(folder, "west");
                KafkaHost east = KafkaHost.start(folder, "east")) {
            west.createTopic(TOPIC, 3);
            for (int partition = 0; partition < 3; partition++) {
                west.write(new TopicPartition(TOPIC, partition), 100, "first of " + partition);
            }
            Guide.install(east, false);
            // Each page starts in a new shell, so that none relies on the variables of another.
            new Guide(east.host(), false).follow("operate/mirrors.md", "Create a mirror", Map.of());
            east.awaitSame(west, TOPIC);

            nameClustersAsSetupDoes(east);
            Guide.Event drill = () -> east.write(FIRST, 5, "drill");
            new Guide(east.host(), false)
                    .follow(
                            "runbooks/drill.md",
                            Map.of(
                                    "mirrorctl --cluster east end-drill west --dry-run",
                                    drill,
                                    "mirrorctl --cluster east end-drill west --overwrite-local --yes",
                                    () -> drillThatDeletesRecords(west, east)));
            assertThat(east.read(REFUNDS)).containsExactly("mirrored-0");
            east.awaitSame(west, TOPIC);

            west.commitEnds("shop", TOPIC);
            east.awaitPrinted(east.tool("consumer-groups") + "--list", "shop");
            String list = MIRRORCTL + "list";
            Guide.Event outage = () -> east.awaitPrinted(list, "no response from the source since");
            west.host().ok("systemctl kill --signal=KILL kafka");
            Guide.Event recovery = () -> {
                west.host().ok("systemctl start kafka");
                west.awaitServing();
            };
            new Guide(east.host(), false).follow("runbooks/failover.md", Map.of(LIST, outage, DENY_WRITES, recovery));
            west.awaitPrinted(west.tool("acls") + "--list", "operation=WRITE, permissionType=DENY");

            east.write(FIRST, 50, "after the failover");
            west.write(FIRST, 12, "written in the old source");
            Guide.install(west, true);
            new Guide(east.host(), false).follow("runbooks/failback.md", Map.of());
            assertThat(west.read(TOPIC)).hasSize(350).contains("after the failover-49");
            assertThat(west.host().ok(west.tool("acls") + "--list")).doesNotContain("DENY");

            west.write(FIRST, 50, "after the failback");
            new Guide(east.host(), false).follow("runbooks/planned-switch.md", Map.of());
            east.awaitSame(west, TOPIC);
            east.write(FIRST, 1, "after the switch");
            west.awaitSame(east, TOPIC);
        }
    }

    private static void nameClustersAsSetupDoes(KafkaHost at) throws Exception {
        Host host = at.host();
        host.ok("mkdir -p site");
        host.ok("echo east.bootstrap.servers=kafka-1.east:9092 > site/clusters.properties");
        host.ok("echo west.bootstrap.servers=kafka-1.west:9092 >> site/clusters.properties");
    }

    /** Drills two topics together: the end is rejected, because the drill has deleted the mirrored record of the second. */
    private static void drillThatDeletesRecords(KafkaHost west, KafkaHost east) throws Exception {
        west.createTopic(REFUNDS, 3);
        west.write(new TopicPartition(REFUNDS, 0), 1, "mirrored");
        east.host().ok(MIRRORCTL + "start west --topics refunds");
        east.awaitSame(west, REFUNDS);
        east.host().ok(MIRRORCTL + "failover west --topics orders,refunds --drill --yes");
        east.write(FIRST, 1, "second drill");
        east.write(new TopicPartition(REFUNDS, 0), 1, "second drill");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", east.bootstrapServers()))) {
            admin.deleteRecords(Map.of(new TopicPartition(REFUNDS, 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
        }
        Tool start = east.host().run(MIRRORCTL + "end-drill west --yes");
        assertThat(start.output()).contains("--overwrite-local");
        assertThat(start.exitCode()).isEqualTo(3);
    }
}
