// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.security.AclCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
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
    private static final String PAGE = "start/setup.md";
    private static final String ORDERS = "orders";
    private static final String COMPACTED = "billing-accounts";
    private static final TopicPartition FIRST = new TopicPartition(ORDERS, 0);
    private static final String OPERATOR = "export MIRRORCTL_CLUSTERS=site/clusters.properties; ";
    private static final String CHECK = "mirrorctl --cluster east check west --strict";

    /** The words of an authorization error, and of a check that is skipped. The report's closing "Not checked:" is neither. */
    private static final String DENIED = "(?i:authoriz|permission|not permitted|kafka-acls)|not checked|KM3\\d{3}";

    @TempDir
    Path folder;

    private final List<KafkaHost> east = new ArrayList<>();
    private final List<KafkaHost> west = new ArrayList<>();

    @AfterEach
    void stopHosts() throws IOException {
        for (KafkaHost node : nodes()) {
            node.close();
        }
    }

    private List<KafkaHost> nodes() {
        return Stream.concat(east.stream(), west.stream()).toList();
    }

    @Test
    @Timeout(3600)
    void thePageLeadsToReadyAndItsGrantsSufficeForTheWholeLifeCycle() throws Exception {
        Host.assumePossible(folder);
        startSite();
        followThePage();
        List<String> screens = failOverAndBack();
        assertThat(screens)
                .allSatisfy(screen ->
                        assertThat(screen.replaceAll("(?ms)^Ready: .*", "")).doesNotContainPattern(DENIED));
        for (KafkaHost node : nodes()) {
            assertThat(node.host().ok("journalctl --no-pager --unit kmirrord@main"))
                    .doesNotContain("AuthorizationException", "AUTHORIZATION_FAILED");
        }
    }

    /** The application has its user on both clusters, but its ACLs and a long transaction timeout only on west. */
    private void startSite() throws Exception {
        SecuredHosts secured = new SecuredHosts(folder);
        secured.start("east", 3, "", east);
        secured.start("west", 1, "transaction.max.timeout.ms=3600000\n", west);
        for (KafkaHost node : List.of(east.get(0), west.get(0))) {
            secured.addUsers(node, east.get(0).host());
        }
        try (Admin admin = west.get(0).admin()) {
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
            west.get(0).write(new TopicPartition(ORDERS, partition), 100, "first of " + partition);
        }
        west.get(0).write(new TopicPartition(COMPACTED, 0), 10, "account");
    }

    private void followThePage() throws Exception {
        Host desk = east.get(0).host();
        Guide administrator = new Guide(desk, false);
        for (KafkaHost node : nodes()) {
            new Guide(node.host(), false).follow(PAGE, "1. ", Map.of());
        }
        administrator.follow(PAGE, "2. ", Map.of());
        administrator.follow(PAGE, "3. ", Map.of());
        for (KafkaHost node : nodes()) {
            String name = east.contains(node) ? "east" : "west";
            if (!node.host().equals(desk)) {
                copy(desk, node.host(), "site/" + name + " site-secrets/" + name);
            }
            new Guide(node.host(), west.contains(node))
                    .follow(PAGE, "4. ", Map.of("systemctl enable --now kmirrord@main", Guide.ownPort(node)));
            node.awaitInSync();
        }
        assertThat(administrator.follow(PAGE, "5. ", Map.of()))
                .doesNotContain("truncating")
                .doesNotContainPattern(DENIED);
        east.get(0).awaitSame(west.get(0), ORDERS);
        assertThat(administrator.follow(
                        PAGE,
                        "6. ",
                        Map.of(
                                "mirrorctl --cluster east end-drill west --yes",
                                () -> east.get(0).write(FIRST, 5, "drill"))))
                .doesNotContainPattern(DENIED);
        administrator.follow(PAGE, "7. ", Map.of(CHECK, this::awaitReady));
        assertThat(desk.ok(east.get(0).tool("acls") + "--list --principal User:shop"))
                .contains("name=orders", "name=billing-", "name=shop");
    }

    private void awaitReady() throws IOException, InterruptedException {
        east.get(0).awaitPrinted(OPERATOR + CHECK, "\nReady for a disaster");
    }

    private static void copy(Host from, Host to, String paths) throws IOException, InterruptedException {
        from.ok("tar -cf copy.tar " + paths);
        Files.copy(from.path("/root/copy.tar"), to.path("/root/copy.tar"), StandardCopyOption.REPLACE_EXISTING);
        to.ok("tar -xf copy.tar");
    }

    /** Returns the output of each command. */
    private List<String> failOverAndBack() throws Exception {
        KafkaHost standby = east.get(0);
        KafkaHost origin = west.get(0);
        List<String> screens = new ArrayList<>();
        origin.commitEnds("shop", ORDERS);
        standby.awaitPrinted(standby.tool("consumer-groups") + "--list", "shop");
        origin.host().ok("systemctl kill --signal=KILL kafka");
        screens.add(run(standby, OPERATOR + "mirrorctl --cluster east plan failover west"));
        String failover = run(standby, OPERATOR + "mirrorctl --cluster east failover west --yes");
        screens.add(failover);
        Matcher advice = Pattern.compile("`(kafka-configs.sh [^`]+)`").matcher(failover);
        assertThat(advice.find()).as(failover).isTrue();
        String command = advice.group(1);
        screens.add(run(
                standby,
                command.contains("--command-config")
                        ? command
                        : command + " --command-config site-secrets/east-recovery.properties"));
        standby.write(FIRST, 50, "after the failover");

        // The source accepts writes until a daemon has learned of the failover.
        origin.host().ok("systemctl stop kmirrord@main");
        origin.host().ok("systemctl start kafka");
        origin.awaitInSync();
        origin.write(FIRST, 12, "written in the old source");
        origin.host().ok("systemctl start kmirrord@main");
        origin.awaitPrinted("journalctl --no-pager --unit kmirrord@main", "so this cluster rejects writes");
        screens.add(run(standby, OPERATOR + "mirrorctl --cluster east plan failback west"));
        assertThat(screens.get(screens.size() - 1)).contains("salvage and truncate 12 records");
        screens.add(run(
                standby, OPERATOR + "mirrorctl --cluster east failback west --active east --confirm-loss 12 --yes"));
        origin.awaitSame(standby, ORDERS);

        copy(standby.host(), origin.host(), "site/recovery-clusters.properties site-secrets/*-recovery.properties");
        screens.add(
                run(
                        origin,
                        "MIRRORCTL_CLUSTERS=site/recovery-clusters.properties mirrorctl --cluster west salvage replay east --peer east"));
        assertThat(standby.read("orders.recovered")).hasSize(12);

        screens.add(run(standby, OPERATOR + "mirrorctl --cluster west plan switchover east"));
        screens.add(run(standby, OPERATOR + "mirrorctl --cluster west switchover east --yes"));
        origin.write(FIRST, 1, "after the switch back");
        standby.awaitSame(origin, ORDERS);
        assertThat(origin.read(ORDERS)).hasSize(351);
        awaitReady();
        return screens;
    }

    private static String run(KafkaHost node, String command) throws IOException, InterruptedException {
        Tool screen = node.host().type(command);
        System.out.println("$ " + command + "\n" + screen.output());
        assertThat(screen.exitCode()).as("$ %s%n%s", command, screen.output()).isZero();
        return screen.output();
    }
}
