// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One of three hosts dies, with its broker, controller and daemon, and returns with a bridge that does not link. */
@Tag("failover")
class DeadHostIT {
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void newTopicsStartWithoutItAndCommandsNameItsUnlinkedBridge() throws Exception {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(3),
                List.of("orders-.*"),
                Map.of("replication.factor", "2"));
        create(fixture, "orders-1");
        fixture.awaitMirrored(List.of("orders-1"), SOON);
        assertThat(Poll.until(SOON, () -> new Replicas(fixture).inSync(List.of("orders-1", "__mirror_state"))))
                .isTrue();
        KafkaNode dead = fixture.destination().node(3);
        dead.kill();
        fixture.daemons().beside(dead.id()).kill();
        assertThat(Poll.until(SOON, () -> {
                    Map<?, Integer> leaders = fixture.destinationOffsets().leaders(List.of("__mirror_state"));
                    return !leaders.isEmpty() && !leaders.containsValue(dead.id());
                }))
                .isTrue();

        create(fixture, "orders-2");
        fixture.sourceOffsets()
                .admin()
                .createPartitions(Map.of("orders-1", NewPartitions.increaseTo(4)))
                .all()
                .get();
        create(fixture, "bills");
        Console started = Console.at(fixture.destination(), "start", MIRROR, "--topics", "bills", "--timeout", "90s");
        assertThat(started.exitCode()).as(() -> started + fixture.daemonLogs()).isZero();
        fixture.awaitMirrored(List.of("orders-1", "orders-2", "bills"), SOON);

        Admin admin = fixture.destinationOffsets().admin();
        admin.unregisterBroker(dead.id()).all().get();
        create(fixture, "orders-3");
        fixture.awaitMirrored(List.of("orders-3"), SOON);

        fixture.bridges()
                .withoutRequiredFences()
                .installIn(dead)
                .reconfigure(options -> options.jvmOption("-Dkmirrord.bridge.adapter=4.1"))
                .launch();
        fixture.daemons().beside(dead.id()).start();
        String named = "the daemon on node 3 is inactive: its storage bridge is not linked";
        assertThat(Poll.until(
                        SOON,
                        () -> Console.at(fixture.destination(), "failover", MIRROR, "--dry-run")
                                .err()
                                .contains(named)))
                .as(fixture::daemonLogs)
                .isTrue();
    }

    private static void create(MirrorFixture fixture, String topic) {
        Records.create(fixture.source(), topic, 3, 1);
        Records.write(fixture.source(), topic, 3, 10);
    }
}
