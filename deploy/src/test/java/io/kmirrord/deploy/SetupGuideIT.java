// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.security.AclCommands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two secured clusters without kmirrord, of three brokers and of one, and an administrator who only follows docs/start/setup.md. With
 * only the generated grants, the operators then take the site through a disaster and back.
 */
@Tag("packages")
final class SetupGuideIT {
    private static final String ORDERS = "orders";
    private static final String COMPACTED = "billing-accounts";
    private static final TopicPartition FIRST = new TopicPartition(ORDERS, 0);

    @TempDir
    Path folder;

    @Test
    @Timeout(3600)
    void thePageLeadsToReadyAndItsGrantsSufficeForTheWholeLifeCycle() throws Exception {
        Host.assumePossible(folder);
        try (SetupSite site = new SetupSite(folder)) {
            startClusters(site);
            KafkaHost standby = site.standby();
            site.followThePage(
                    page -> page,
                    () -> standby.awaitSame(site.origin(), ORDERS),
                    () -> standby.write(FIRST, 5, "drill"));
            assertThat(site.desk().ok(standby.tool("acls") + "--list --principal User:shop"))
                    .contains("name=orders", "name=billing-", "name=shop");
            failOverAndBack(site);
            site.assertThatNoDaemonWasDenied();
        }
    }

    /** The application has its user on both clusters, but its ACLs and a long transaction timeout only on west. */
    private void startClusters(SetupSite site) throws Exception {
        SecuredHosts secured = new SecuredHosts(folder);
        secured.start("east", 3, "", site.east);
        secured.start("west", 1, "transaction.max.timeout.ms=3600000\n", site.west);
        for (KafkaHost node : List.of(site.standby(), site.origin())) {
            secured.addUsers(node, site.desk());
        }
        try (Admin admin = site.origin().admin()) {
            admin.createTopics(List.of(
                            new NewTopic(ORDERS, 3, (short) 1),
                            new NewTopic(COMPACTED, 1, (short) 1).configs(Map.of("cleanup.policy", "compact")),
                            new NewTopic("billing-empty", 2, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(AclCommands.parse("""
                    acl --allow-principal User:shop --operation Read --operation Write --topic orders
                    acl --allow-principal User:shop --operation Write --resource-pattern-type prefixed --topic billing-
                    acl --allow-principal User:shop --operation Read --group shop
                    """)).all().get();
        }
        for (int partition = 0; partition < 3; partition++) {
            site.origin().write(new TopicPartition(ORDERS, partition), 100, "first of " + partition);
        }
        site.origin().write(new TopicPartition(COMPACTED, 0), 10, "account");
    }

    private static void failOverAndBack(SetupSite site) throws Exception {
        KafkaHost standby = site.standby();
        KafkaHost origin = site.origin();
        origin.commitEnds("shop", ORDERS);
        standby.awaitPrinted(standby.tool("consumer-groups") + "--list", "shop");
        origin.host().ok("systemctl kill --signal=KILL kafka");
        site.failOver();
        standby.write(FIRST, 50, "after the failover");

        site.returnWest(() -> origin.write(FIRST, 12, "written in the old source"));
        assertThat(site.failBack()).contains("salvage and truncate 12 records");
        origin.awaitSame(standby, ORDERS);
        assertThat(standby.read("orders.recovered")).hasSize(12);

        site.switchBack();
        origin.write(FIRST, 1, "after the switch back");
        standby.awaitSame(origin, ORDERS);
        assertThat(origin.read(ORDERS)).hasSize(351);
        site.awaitReady();
    }
}
