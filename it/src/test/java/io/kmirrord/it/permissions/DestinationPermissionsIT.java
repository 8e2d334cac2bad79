// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Places;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.SiteAcls;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The security guide's permissions on the destination: they are sufficient, and a missing one is named with its resource and the principal.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("security")
class DestinationPermissionsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String TOPIC = "orders-1";
    private static final String GROUP = "billing";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static AclTable there;
    private static Places groups;
    private static TopicSettings topics;
    private static SecuredDestination here;
    private static int changes;

    @BeforeAll
    static void start() {
        source = CLUSTERS.start("source", Sites.authorizedBroker().property("super.users", Right.ANONYMOUS));
        there = CLUSTERS.manage(new AclTable(source));
        groups = CLUSTERS.manage(new Places(source));
        topics = CLUSTERS.manage(new TopicSettings(source));
        here = SecuredDestination.start(CLUSTERS, Map.of());
        Records.create(source, TOPIC, 1, 1);
        Records.write(source, TOPIC, 1, 100);
    }

    /** Changes everything on the source that a mirror syncs or replicates. */
    private static void changeEverything() {
        changes++;
        topics.set(TOPIC, Map.of("max.message.bytes", String.valueOf(100_000 + changes)));
        answer(source.admin()
                .createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(1 + changes)))
                .all());
        groups.commit(GROUP, new TopicPartition(TOPIC, 0), changes);
        there.put(new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:app-" + changes, "*", AclOperation.READ, AclPermissionType.ALLOW)));
    }

    private static Console operator(String... arguments) {
        return here.as(SecuredDestination.OPERATOR, arguments);
    }

    private static void succeeds(Console console) {
        assertThat(console.exitCode()).as(console + "\n" + here.log()).isEqualTo(ExitCode.OK);
    }

    @Test
    @Order(1)
    void thePermissionsOfTheGuideAreSufficient() {
        succeeds(operator(
                "create",
                "west",
                "--source",
                source.bootstrapServers(),
                "--topics",
                "orders-.*",
                "--check",
                "--set",
                "replication.factor=1",
                "--set",
                "acls.sync.enabled=true",
                "--set",
                "acls.include=topic;orders-.*;*;*;*"));
        succeeds(operator("start", "west", "--topics", "orders-.*"));
        changeEverything();
        assertThat(Poll.until(SOON, () -> {
                    succeeds(operator("sync", "west"));
                    return operator("diff", "west", "--only", "topics,configs,groups,acls")
                                    .exitCode()
                            == ExitCode.OK;
                }))
                .as(() -> operator("diff", "west") + "\n" + operator("describe", "west") + "\n" + here.log())
                .isTrue();
        assertThat(operator("diff", "west").out()).doesNotContain("not read");
        Console verified = operator("verify", "west");
        succeeds(verified);
        assertThat(verified.out()).contains("equal");
        Console seen = here.as(SecuredDestination.VIEWER, "describe", "west", "--all");
        succeeds(seen);
        assertThat(seen.out()).contains("MIRRORING").doesNotContain("not synced");
        succeeds(here.as(SecuredDestination.VIEWER, "list"));
        assertThat(here.as(SecuredDestination.VIEWER, "stop", "west").err())
                .contains("KM3001", "User:mirror-viewer needs WRITE on topic __mirror_state");
    }

    static Stream<AclBinding> rightsOfDaemons() {
        // These are implied by generated grants, but a DENY can still take them away.
        List<Grant> implied = List.of(
                Grant.of(Operation.DESCRIBE_CONFIGS, Resource.prefix(Resource.Type.TOPIC, "orders-")),
                Permission.DESCRIBE_CLUSTER.onCluster());
        return Stream.concat(
                        SiteAcls.ORDERS.of(SecuredDestination.DAEMONS, Role.DAEMON).stream(),
                        SiteAcls.bindings(SecuredDestination.DAEMONS, implied).stream())
                // The group of this test is a classic group, which has no configs.
                .filter(acl -> acl.pattern().resourceType() != ResourceType.GROUP
                        || acl.entry().operation() == AclOperation.READ);
    }

    @ParameterizedTest
    @MethodSource("rightsOfDaemons")
    @Order(2)
    void aPermissionThatTheDaemonsLackIsNamed(AclBinding right) {
        AclBinding denied = new AclBinding(
                right.pattern(),
                new AccessControlEntry(
                        right.entry().principal(), "*", right.entry().operation(), AclPermissionType.DENY));
        // A daemon reads earlier progress only if it takes over a partition whose source is unreachable.
        boolean needsOutage = right.pattern().name().equals("__mirror_progress")
                && right.entry().operation() == AclOperation.READ;
        here.acls().put(denied);
        try {
            if (needsOutage) {
                source.node(1).kill();
            }
            if (right.pattern().name().startsWith("__")
                    || right.pattern().resourceType() == ResourceType.TRANSACTIONAL_ID) {
                here.daemon().stop();
                here.daemon().start();
            }
            if (!needsOutage) {
                changeEverything();
            }
            assertThat(Poll.until(SOON, () -> named(right)))
                    .as(() -> right + "\n" + evidence())
                    .isTrue();
        } finally {
            here.acls().take(denied);
            if (needsOutage) {
                source.node(1).start();
            }
        }
    }

    /** Returns whether one line names the permission, its resource and the principal, and says what to do or what is needed. */
    private static boolean named(AclBinding right) {
        String resource = right.pattern().resourceType() == ResourceType.CLUSTER
                ? "cluster"
                : right.pattern().name().replace("*", "group");
        Pattern words = Pattern.compile("(?i)(needs|grant).*\\b" + right.entry().operation() + "\\b.*");
        return evidence()
                .lines()
                .filter(line -> line.contains(right.entry().principal()))
                .filter(line -> line.toLowerCase(Locale.ROOT).contains(resource))
                .anyMatch(line -> words.matcher(line).find());
    }

    /** Returns the output that an operator can see, without ACL differences, which also name permissions. */
    private static String evidence() {
        return operator("sync", "west", "--timeout", "5s") + "\n" + operator("describe", "west", "--all") + "\n"
                + operator("diff", "west", "--only", "configs,groups,quotas,users", "--timeout", "5s") + "\n"
                + here.log();
    }

    @Test
    @Order(3)
    void everythingRecoversOnceThePermissionsAreRestored() {
        changeEverything();
        assertThat(Poll.until(SOON, () -> {
                    operator("sync", "west");
                    return operator("diff", "west", "--only", "topics,configs,groups,acls")
                                    .exitCode()
                            == ExitCode.OK;
                }))
                .as(() -> operator("diff", "west") + "\n" + operator("describe", "west") + "\n" + here.log())
                .isTrue();
        succeeds(operator("stop", "west"));
        succeeds(operator("delete", "west"));
    }
}
