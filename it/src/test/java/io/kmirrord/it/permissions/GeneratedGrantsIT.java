// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.permissions.SecuredDestination.DAEMONS;
import static io.kmirrord.it.permissions.SecuredDestination.MIRROR;
import static io.kmirrord.it.permissions.SecuredDestination.OPERATOR;
import static io.kmirrord.it.permissions.SecuredDestination.RECOVERY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.AclCommands;
import io.kmirrord.testkit.security.SiteAcls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Two secured clusters that have only the grants of the table, for both directions. East mirrors west. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("security")
final class GeneratedGrantsIT {
    private static final String TOPIC = "orders-1";
    private static final String CREATE = "east create west --source west --topics orders-.* --check";
    private static final Map<String, Role> ROLES =
            Map.of(DAEMONS, Role.DAEMON, MIRROR, Role.MIRROR, OPERATOR, Role.OPERATOR, RECOVERY, Role.RECOVERY);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SecuredDestination west;
    private static SecuredDestination east;

    @BeforeAll
    static void start() {
        List<SecuredDestination> sites = CLUSTERS.both(
                () -> SecuredDestination.start(CLUSTERS, "west", Map.of()),
                () -> SecuredDestination.start(CLUSTERS, "east", Map.of()),
                List::of);
        west = sites.get(0);
        east = sites.get(1);
        west.serveAsSourceOf(east);
        east.serveAsSourceOf(west);
        Records.create(west.cluster(), TOPIC, 1, 1);
        Records.write(west.cluster(), TOPIC, 1, 10);
        try (Places groups = new Places(west.cluster())) {
            groups.commit("billing", new TopicPartition(TOPIC, 0), 5);
        }
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(200));
    }

    private static Console as(String user, String line) throws IOException {
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"), west.definition(user) + east.definition(user));
        return Console.in(Map.of("MIRRORCTL_CLUSTERS", file.toString()), ("--cluster " + line).split(" ", -1));
    }

    private static String run(int exitCode, String line) throws IOException {
        Console run = as(OPERATOR, line);
        assertThat(run.exitCode()).as("%s: %s", line, run).isEqualTo(exitCode);
        return run.out() + "\n" + run.err();
    }

    /** Returns the ACLs that the commands in an output create on a cluster, with the right principal for each placeholder. */
    private static List<AclBinding> printed(String output, SecuredDestination site) {
        String start = "kafka-acls.sh --bootstrap-server " + site.cluster().bootstrapServers()
                + " --command-config \"${ADMIN_CONFIG:?}\" --add ";
        return AclCommands.parse(output.replace(start, "acl ")
                .replace(Role.DAEMON.placeholder(), "User:" + DAEMONS)
                .replace(Role.RECOVERY.placeholder(), "User:" + RECOVERY));
    }

    private static void change(SecuredDestination site, boolean present, List<AclBinding> acls) {
        if (present) {
            site.acls().put(acls.toArray(AclBinding[]::new));
        } else {
            site.acls().take(acls.toArray(AclBinding[]::new));
        }
        soon().until(() -> site.acls().on(""), now -> acls.stream().allMatch(acl -> now.contains(acl) == present));
    }

    private static List<AclBinding> generated(String... users) {
        return Stream.of(users)
                .flatMap(user -> SiteAcls.ORDERS.of(user, ROLES.getOrDefault(user, Role.VIEWER)).stream())
                .toList();
    }

    private static List<AclBinding> onTopicsAndGroups(String... users) {
        return generated(users).stream()
                .filter(acl ->
                        acl.pattern().name().equals("orders-") || acl.pattern().resourceType() == ResourceType.GROUP)
                .toList();
    }

    /** Removes all grants on the topics and groups, and restores them from the output of one command. */
    private static void requireOneRunNamesAll(int exitCode, String line) throws IOException {
        List<AclBinding> onEast = onTopicsAndGroups(DAEMONS, OPERATOR, RECOVERY);
        List<AclBinding> onWest = onTopicsAndGroups(MIRROR, OPERATOR, RECOVERY);
        change(east, false, onEast);
        change(west, false, onWest);
        String output = run(exitCode, line);
        assertThat(printed(output, east)).as(output).containsAll(onEast);
        assertThat(printed(output, west)).as(output).containsAll(onWest);
        assertThat(output)
                .containsOnlyOnce("Missing permissions on east")
                .containsOnlyOnce("Missing permissions on west");
        assertThat(generated(DAEMONS, OPERATOR, RECOVERY)).as(output).containsAll(printed(output, east));
        assertThat(generated(MIRROR, OPERATOR, RECOVERY)).as(output).containsAll(printed(output, west));
        change(east, true, printed(output, east));
        change(west, true, printed(output, west));
    }

    @Test
    @Order(1)
    void oneCheckBeforeTheCreationNamesEverythingThatTheStartNeeds() throws IOException {
        requireOneRunNamesAll(ExitCode.REFUSED, CREATE);
        assertThat(run(ExitCode.OK, CREATE)).doesNotContain("Missing permissions", "not tested");
        run(ExitCode.OK, "east start west");
        assertThat(run(ExitCode.OK, "east plan switchover west --prepare"))
                .doesNotContain("Missing permissions", "not tested");
        assertThat(run(ExitCode.OK, "east check west --all")).containsPattern("Ready: .*permissions");
    }

    private static boolean silencesTheDaemon(AclBinding acl) {
        return acl.entry().principal().equals("User:" + DAEMONS)
                && (acl.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID
                        || (acl.pattern().name().equals("__mirror_state")
                                && acl.entry().operation() != AclOperation.DESCRIBE_CONFIGS));
    }

    private static Stream<Arguments> on(String cluster, String... users) {
        return generated(users).stream().map(acl -> Arguments.of(cluster, acl));
    }

    static Stream<Arguments> ofThisDirectionAndOfPeople() {
        return Stream.concat(on("east", DAEMONS, OPERATOR, RECOVERY), on("west", MIRROR, OPERATOR, RECOVERY));
    }

    static Stream<Arguments> ofTheReverseDirection() {
        return Stream.concat(on("west", DAEMONS), on("east", MIRROR));
    }

    @ParameterizedTest
    @MethodSource("ofThisDirectionAndOfPeople")
    @Order(2)
    void checkNamesARemovedGrant(String cluster, AclBinding acl) throws IOException {
        requireNamed(cluster, acl, "east check west");
    }

    @ParameterizedTest
    @MethodSource("ofTheReverseDirection")
    @Order(2)
    void thePlanOfASwitchoverNamesARemovedGrant(String cluster, AclBinding acl) throws IOException {
        // The dry run is the same preview, and has a --timeout.
        requireNamed(
                cluster, acl, silencesTheDaemon(acl) ? "east switchover west --dry-run" : "east plan switchover west");
    }

    private static void requireNamed(String cluster, AclBinding acl, String command) throws IOException {
        SecuredDestination site = cluster.equals("east") ? east : west;
        boolean silent = silencesTheDaemon(acl);
        change(site, false, List.of(acl));
        try {
            Console run = as(OPERATOR, command + (silent ? " --timeout 10s" : ""));
            String output = run.out() + "\n" + run.err();
            assertThat(printed(output, site)).as(output).contains(acl);
            if (!output.contains("candidates")) {
                assertThat(printed(output, site))
                        .as(output)
                        .allMatch(other -> other.pattern().equals(acl.pattern())
                                && other.entry().principal().equals(acl.entry().principal()));
            }
            assertThat(printed(output, site == east ? west : east)).as(output).isEmpty();
        } finally {
            change(site, true, List.of(acl));
            if (silent) {
                soon().until(() -> as(OPERATOR, command + " --timeout 20s").exitCode() == ExitCode.OK);
            }
        }
    }

    @Test
    @Order(3)
    void oneCheckNamesAllGrantsOnTheTopicsAndGroups() throws IOException {
        requireOneRunNamesAll(ExitCode.PARTIAL, "east check west");
        assertThat(run(ExitCode.OK, "east check west")).doesNotContain("Missing permissions");
    }

    @Test
    @Order(3)
    void theNoteOfADeniedSyncHasTheWholeGrant() throws IOException {
        for (SecuredDestination site : List.of(west, east)) {
            String user = site == west ? MIRROR : DAEMONS;
            AclOperation operation = site == west ? AclOperation.DESCRIBE_CONFIGS : AclOperation.ALTER_CONFIGS;
            List<AclBinding> removed = onTopicsAndGroups(user).stream()
                    .filter(acl -> acl.pattern().resourceType() == ResourceType.TOPIC
                            && acl.entry().operation() == operation)
                    .toList();
            String grant = Permission.DESCRIBE_TOPIC_CONFIGS
                    .on(TOPIC)
                    .command(site.cluster().bootstrapServers(), "User:" + user);
            change(site, false, removed);
            try {
                soon().untilAsserted(() -> {
                    as(OPERATOR, "east sync west");
                    assertThat(as(OPERATOR, "east describe west --all").out())
                            .containsIgnoringWhitespaces("principal User:" + user + " on the")
                            .containsIgnoringWhitespaces(grant);
                });
            } finally {
                change(site, true, removed);
            }
        }
        run(ExitCode.OK, "east sync west");
    }

    @Test
    @Order(4)
    void theGrantsOfAConsistentFailoverAreRequiredOnceItIsEnabled() throws IOException {
        Scope scope = Scope.of(List.of(), List.of(".*"), Set.of(Feature.CONSISTENT_FAILOVER));
        List<Grant> daemons = Permission.grants(scope, Role.DAEMON);
        List<Grant> mirror = Permission.grants(scope, Role.MIRROR);
        change(east, false, SiteAcls.bindings(DAEMONS, daemons));
        change(west, false, SiteAcls.bindings(MIRROR, mirror));
        String output = run(
                ExitCode.PARTIAL, "east create other --source west --set consistent.failover=true --check --dry-run");
        assertThat(printed(output, east)).as(output).hasSameElementsAs(SiteAcls.bindings(DAEMONS, daemons));
        assertThat(printed(output, west)).as(output).hasSameElementsAs(SiteAcls.bindings(MIRROR, mirror));
        change(east, true, SiteAcls.bindings(DAEMONS, daemons));
        change(west, true, SiteAcls.bindings(MIRROR, mirror));
    }

    @Test
    @Order(5)
    void theWayBackSkipsNoCheckAndOnlyTheRecoveryRoleReplays() throws IOException {
        soon().until(() -> as(OPERATOR, "east plan switchover west").exitCode() == ExitCode.OK);
        run(ExitCode.OK, "east pause west");
        Records.write(west.cluster(), TOPIC, 1, 3);
        run(ExitCode.OK, "east failover west --yes");
        assertThat(run(ExitCode.OK, "east plan failback west")).doesNotContain("not checked", "cannot be");
        run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 3");

        String replay = "west salvage replay east --peer east";
        assertThat(run(ExitCode.PARTIAL, replay))
                .contains(
                        "User:" + OPERATOR + " needs READ on topic " + TOPIC,
                        "--bootstrap-server " + east.cluster().bootstrapServers(),
                        "--operation Create --operation Read --operation Write --topic " + TOPIC + ".recovered");
        Console replayed = as(RECOVERY, replay);
        assertThat(replayed.exitCode()).as(replayed.toString()).isEqualTo(ExitCode.OK);
        assertThat(replayed.out()).contains(TOPIC + ".recovered");
    }

    @Test
    @Order(6)
    void theGrantsOfARejectedStartAFailedPartitionAndAVerificationWorkAsPrinted() throws Exception {
        String topic = "payments";
        change(west, false, SiteAcls.bindings(MIRROR, List.of(Permission.DESCRIBE_ALL_TOPICS.on("*"))));
        change(east, true, SiteAcls.bindings(DAEMONS, List.of(Permission.onTopic(Role.DAEMON, topic))));
        change(east, true, SiteAcls.bindings(OPERATOR, List.of(Permission.onTopic(Role.OPERATOR, topic))));
        Records.create(west.cluster(), topic, 1, 1);
        Records.write(west.cluster(), topic, 1, 10);
        run(ExitCode.OK, "east create payments --source west --set groups.exclude=.*");

        String start = "east start payments --topics payments";
        String rejected = run(ExitCode.REFUSED, start);
        assertThat(rejected).contains("or is hidden from the mirror", "User:" + MIRROR + " on the source");
        PrintedAdvice.grant(west.cluster(), rejected);
        List<AclBinding> read = SiteAcls.bindings(MIRROR, List.of(Permission.READ_TOPICS.on(topic)));
        soon().until(() -> west.acls().on(topic).containsAll(read));
        run(ExitCode.OK, start);

        change(west, false, read);
        Records.write(west.cluster(), topic, 1, 10);
        JsonNode failure = soon().until(
                        () -> as(OPERATOR, "east describe payments --all -o json")
                                .json()
                                .findPath("failure"),
                        JsonNode::isObject);
        assertThat(failure.path("code").asText()).isEqualTo("SOURCE_UNAUTHORIZED");
        PrintedAdvice.grant(west.cluster(), failure.path("detail").asText());
        TopicPartition partition = new TopicPartition(topic, 0);
        try (Admin admin = east.cluster().admin()) {
            soon().until(() -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                            .partitionResult(partition)
                            .get()
                            .offset()
                    == 20);
        }

        change(east, false, SiteAcls.bindings(DAEMONS, List.of(Permission.READ_TOPICS.on(topic))));
        String verify = "east verify payments -o json";
        Console denied = as(OPERATOR, verify);
        assertThat(denied.exitCode()).as(denied.toString()).isNotEqualTo(ExitCode.OK);
        PrintedAdvice.grant(east.cluster(), String.join("\n", denied.json().findValuesAsText("reason")));
        soon().until(() -> as(OPERATOR, verify).exitCode() == ExitCode.OK);
    }
}
