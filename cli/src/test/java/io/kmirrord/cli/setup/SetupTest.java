// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.setup.SetupReport.Result;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statetopic.TopicPatterns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Generates sites from the facts of two clusters, and runs their scripts with tools that only record their arguments. */
final class SetupTest {
    private static final String TOOL = """
            #!/bin/sh
            case "$*" in
            *denied*) echo "ClusterAuthorizationException"; exit 1 ;;
            *--describe*|*--list*) cat "$(dirname "$0")/response" ;;
            *) printf '<%s>' "$@" >>"$(dirname "$0")/calls"; echo >>"$(dirname "$0")/calls" ;;
            esac
            """;

    @TempDir
    Path dir;

    private final SampleCluster east = new SampleCluster("east");
    private final SampleCluster west = new SampleCluster("west");
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, String> principals = new HashMap<>();
    private List<String> topics = List.of("orders", "billing-.*");
    private List<String> allowed = List.of();
    private boolean oneWay;
    private boolean archives;

    private SetupReport setup() {
        SetupOptions options = new SetupOptions(
                "east", "west", TopicPatterns.parse(topics), settings, allowed, principals, "", oneWay, archives);
        return new Setup(options, Layout.of(dir.resolve("my site"), Optional.empty()), Map.of())
                .write(east.facts(), west.facts(), Optional::empty);
    }

    private Path site(String file) {
        return dir.resolve("my site").resolve(file);
    }

    private Path secret(String file) {
        return dir.resolve("my site-secrets").resolve(file);
    }

    private static List<Path> files(Path root) throws IOException {
        try (Stream<Path> walk = Files.walk(root)) {
            return walk.filter(Files::isRegularFile).toList();
        }
    }

    private record ScriptRun(int exitCode, String output, String changes) {}

    /** @param response of the tools to every query */
    private ScriptRun grants(String cluster, String response, String... options) throws Exception {
        Path bin = Files.createDirectories(dir.resolve("bin"));
        for (String tool : List.of("kafka-acls.sh", "kafka-configs")) {
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(tool), TOOL), PosixFilePermissions.fromString("rwx------"));
        }
        Files.writeString(bin.resolve("response"), response);
        Files.writeString(bin.resolve("calls"), "");
        List<String> command =
                new ArrayList<>(List.of("sh", site(cluster + "/grants.sh").toString(), "admin file"));
        command.addAll(List.of(options));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", bin + ":/usr/bin:/bin");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ScriptRun(process.waitFor(), output, Files.readString(bin.resolve("calls")));
    }

    @Test
    void passwordsAreOnlyInPrivateFilesOutsideTheDirectory() throws Exception {
        SetupReport report = setup();
        Collection<String> passwords = OperatorFiles.properties(Files.readString(secret("passwords.properties")))
                .values();
        assertThat(passwords).hasSize(8).doesNotHaveDuplicates();
        ScriptRun run = grants("east", "");
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.changes())
                .contains(
                        "<--entity-name><mirror-recovery><--add-config-file>", "my site-secrets/east-recovery.scram>");
        StringBuilder visible = new StringBuilder(report.print() + report + run);
        for (Path file : files(site(""))) {
            visible.append(Files.readString(file));
        }
        assertThat(visible).doesNotContain(passwords);
        for (Path file : files(secret(""))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .as("%s", file)
                    .isEqualTo("rw-------");
        }
        assertThat(secret(".gitignore")).hasContent("*");
    }

    @Test
    void theScriptGrantsExactlyTheTableOfPermissions() throws Exception {
        settings.put("consistent.failover", "true");
        setup();
        Scope scope = Scope.of(
                topics,
                List.of(".*"),
                Feature.of(MirrorSettings.parse(Map.of("source.profile", "west", "consistent.failover", "true"))));
        List<String> expected = new ArrayList<>();
        Map.of(
                        "kmirrord",
                        Role.DAEMON,
                        "mirror",
                        Role.MIRROR,
                        "mirror-operator",
                        Role.OPERATOR,
                        "mirror-recovery",
                        Role.RECOVERY)
                .forEach((user, role) -> Permission.grants(scope, role)
                        .forEach(grant -> grant.operations()
                                .forEach(operation -> expected.add(Grant.of(operation, grant.resource())
                                        .options("User:" + user)
                                        .replace("'", "")))));
        List<String> granted = new ArrayList<>();
        for (String call : grants("east", "")
                .changes()
                .lines()
                .filter(line -> line.contains("<--add>"))
                .toList()) {
            String start = "--allow-principal "
                    + matches("<--allow-principal><(.*?)>", call).get(0) + " --operation ";
            String prefixed = call.contains("<prefixed>") ? " --resource-pattern-type prefixed " : " ";
            for (String resource : matches("<(--cluster|--(?:topic|group|transactional-id)><.*?)>", call)) {
                matches("<--operation><(.*?)>", call)
                        .forEach(operation -> granted.add(start + operation + prefixed + resource.replace("><", " ")));
            }
        }
        assertThat(granted).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void aRerunKeepsPasswordsAndEditedFiles() throws Exception {
        setup();
        String passwords = Files.readString(secret("passwords.properties"));
        east.users.add("kmirrord");
        assertThat(setup().files()).allMatch(file -> file.result() == Result.UNCHANGED);

        Files.writeString(site("east/main.properties"), "shards=2\n", StandardOpenOption.APPEND);
        Files.writeString(site("east/bridge.properties"), "disk.floor.bytes=1%\n", StandardOpenOption.APPEND);
        topics = List.of("orders", "users");
        allowed = topics;
        for (int run = 0; run < 2; run++) {
            assertThat(setup().print())
                    .contains(
                            "kept your changes to " + site("east/main.properties") + "\n",
                            "bridge.properties.new into it");
        }
        assertThat(site("east/bridge.properties")).content().contains("disk.floor.bytes=1%", "topics.allowed=*");
        assertThat(site("east/bridge.properties.new")).content().contains("topics.allowed=orders,users");
        assertThat(site("west/bridge.properties")).content().contains("topics.allowed=orders,users");
        assertThat(secret("passwords.properties")).hasContent(passwords);

        assertThat(grants(
                                "east",
                                "SCRAM credential configs for user-principal 'mirror' are SCRAM-SHA-512=iterations=4096")
                        .changes())
                .contains("<--entity-name><mirror-operator>")
                .doesNotContain("<--entity-name><mirror>");
    }

    @Test
    void aFailedToolStopsTheScriptWithItsMessage() throws Exception {
        topics = List.of("denied");
        setup();
        ScriptRun run = grants("east", "");
        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(run.output())
                .contains("ClusterAuthorizationException", "repeat this script")
                .doesNotContain("in place");
    }

    @Test
    void theVersionsAreThoseOfTheBridge() throws IOException {
        int tested = 0;
        try (DirectoryStream<Path> lines = Files.newDirectoryStream(Path.of("..", "storage-bridge"), "line-*")) {
            for (Path line : lines) {
                String versions = matches(
                                "<line.metadata.versions>4.0-IV0(.*)<", Files.readString(line.resolve("pom.xml")))
                        .get(0);
                tested = Math.max(tested, matches("(IV)", versions).size());
            }
        }
        int newest = 22 + tested;
        assertThat(new KafkaVersions(newest, Map.of(1, newest)).obstacle()).isEmpty();
        assertThat(new KafkaVersions(newest + 1, Map.of(1, newest + 1)).obstacle())
                .isPresent();
    }

    @Test
    void anExistingUserIsNeverGivenANewPassword() {
        west.users.add("mirror");
        assertThatThrownBy(this::setup)
                .hasMessageContainingAll("KM2090", "user mirror already exists", "--principal west.mirror=User:mirror");
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void namesStayTextInTheScript() throws Exception {
        String principal = "User:CN=o'brien $(touch injected),OU=`id` \"x\" \\ ü";
        principals.put("operator", principal.replace("ü", "u"));
        settings.put("groups.include", "it's a;group `touch injected`.*");
        west.set(ClusterFacts.ALLOW_EVERYONE, "");
        west.allow(
                "User:shop", ResourceType.GROUP, "it's a;group `touch injected`\ntouch injected", PatternType.LITERAL);
        setup();
        assertThat(grants("east", "").changes())
                .contains("<" + principal.replace("ü", "u") + ">", "<--group><it's a;group `touch injected`>");
        assertThat(grants("west", "", "--allow-everyone=true").exitCode()).isEqualTo(3);
        assertThat(dir.resolve("injected")).doesNotExist();
        assertThat(OperatorFiles.properties(PropertyText.line(principal, " " + principal)))
                .isEqualTo(Map.of(principal, " " + principal));
    }

    @Test
    void theScriptStopsBeforeAFirstAclAndCanLeaveOpenResourcesOpen() throws Exception {
        west.set(ClusterFacts.ALLOW_EVERYONE, "");
        west.allow("User:shop", ResourceType.TOPIC, "billing-eu", PatternType.LITERAL);
        setup();
        String configs = "  allow.everyone.if.no.acl.found=null sensitive=true\n";
        ScriptRun stopped = grants("west", configs);
        assertThat(stopped.exitCode()).isEqualTo(3);
        assertThat(stopped.output())
                .contains("locks out", "topic orders\n", "the cluster", "all groups")
                .doesNotContain("__mirror_state");
        assertThat(stopped.changes()).isEmpty();

        String acls =
                "Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=billing-eu, patternType=LITERAL)`:";
        assertThat(matches(
                        "<(--cluster|--(?:topic|group|transactional-id)><.*?)>",
                        grants("west", acls, "--allow-everyone=true").changes()))
                .containsOnly(
                        "--topic><billing-eu",
                        "--topic><__mirror_state",
                        "--topic><__mirror_progress",
                        "--topic><__mirror_journal.",
                        "--transactional-id><kmirrord-__mirror_state-");
        assertThat(grants("west", "", "--allow-everyone=true").output()).contains("no longer has an ACL");
        assertThat(grants("west", configs, "--allow-everyone=false").changes())
                .contains("<--topic><orders>", "<--cluster>");

        ScriptRun setLater = grants("east", configs);
        assertThat(setLater.output()).contains("was not set when this script was written");
        assertThat(setLater.changes()).isEmpty();
    }

    @Test
    void theAclSyncNeedsNoRuleAndNoPresentApplication() throws Exception {
        setup();
        assertThat(site("mirrors.yaml")).content().contains("acls.sync.enabled").doesNotContain("acls.include");
        assertThat(site("west/sources/east.properties")).content().contains("acls.allowed=" + AclSettings.ALL + "\n");

        east.set(ClusterFacts.ALLOW_EVERYONE, "");
        setup();
        assertThat(site("mirrors.yaml")).content().contains("acls.sync.enabled");
        assertThat(grants("east", "", "--allow-everyone=false").changes()).contains("<--topic><orders>");
        assertThat(grants("east", "", "--allow-everyone=true").exitCode()).isZero();

        settings.put("acls.sync.enabled", "false");
        setup();
        assertThat(site("east/sources/west.properties")).content().doesNotContain("acls");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=shop,O=Acme\\, Inc.", "O'Brien", "CN=Müller"})
    void whatTheSyncLeavesOutIsNamed(String name) {
        west.allow("User:" + name, ResourceType.TOPIC, "*", PatternType.LITERAL);
        west.allow("User:" + name, ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL);

        assertThat(setup().print())
                .contains("not synced", "ALLOW READ on TRANSACTIONAL_ID * for User:" + name)
                .doesNotContain("on TOPIC *");
    }

    @Test
    void brokerSettingsAreListedForBothDirections() {
        west.set("transaction.max.timeout.ms", "3600000");
        west.set("auto.create.topics.enable", "false");
        east.set("super.users", "");
        String text = setup().print();
        assertThat(site("east/server.properties"))
                .content()
                .contains("\nauto.create.topics.enable=false\n", "transaction.max.timeout.ms=3600000");
        assertThat(site("west/server.properties")).content().doesNotContain("=");
        assertThat(text).containsSubsequence("node of west", "not changed: super.users is not set on broker 1");
    }

    @Test
    void anOldSourceIsRejectedUnlessTheMirrorIsOneWay() throws Exception {
        setup();
        west.versions = new KafkaVersions(25, Map.of(1, 27, 2, 25));
        assertThatThrownBy(this::setup)
                .hasMessageContainingAll("cluster west", "older than 4.1 on broker 2", "--one-way");
        oneWay = true;
        assertThat(setup().print()).doesNotContain("switchover", "node of west");
        assertThat(files(site("west"))).containsExactlyInAnyOrder(site("west/grants.sh"), site("west/revoke.sh"));
        assertThat(matches("<--allow-principal><(.*?)>", grants("west", "").changes()))
                .containsOnly("User:mirror");
        assertThat(site("mirrors.yaml")).content().contains("failback,switchover");

        east.versions = new KafkaVersions(21, Map.of(1, 30));
        assertThatThrownBy(this::setup).hasMessageContainingAll("cluster east", "metadata.version is below 4.0");
    }

    @Test
    void clustersWithoutSecurityGetNoSecretsAndNoGrants() {
        for (SampleCluster cluster : List.of(east, west)) {
            cluster.security = new ClientSecurity("PLAINTEXT", "", "", false, true, Map.of());
        }
        east.authorizer = false;
        archives = true;
        assertThat(setup().print()).contains("west has an authorizer, but").doesNotContain("grants.sh", "systemctl");
        assertThat(secret("")).doesNotExist();
        assertThat(site("east/main.properties")).content().contains("sources.dir=/opt/kmirrord/etc/sources");
        assertThat(site("east/install.sh")).content().doesNotContain("/usr/share", "/etc/kmirrord", "$secrets");
    }

    @Test
    void existingPrincipalsNeedTheirCredentials() throws IOException {
        east.security = new ClientSecurity(
                "SASL_SSL", "GSSAPI", "", false, true, Map.of("sasl.kerberos.service.name", "kafka"));
        assertThatThrownBy(this::setup)
                .hasMessageContainingAll("authenticates with GSSAPI", "--principal east.recovery=User:NAME");
        Account.ROLES.forEach(role -> principals.put("east." + Account.word(role), "User:krb-" + Account.word(role)));
        principals.put("west.operator", "User:alice");
        assertThat(setup().steps().get(0).details())
                .hasSize(5)
                .contains(
                        secret("west/east-mirror.keytab") + ": the keytab of User:krb-mirror",
                        secret("passwords.properties") + ": the value of west.alice");
        assertThat(secret("west-operator.properties")).doesNotExist();

        Files.writeString(
                secret("passwords.properties"),
                "\uFEFF"
                        + Files.readString(secret("passwords.properties"))
                                .replace("alice=", "alice=a\"b")
                                .replace("\n", "\r\n"));
        assertThat(setup().steps().get(0).details()).hasSize(4);
        assertThat(OperatorFiles.properties(Files.readString(secret("west-operator.properties")))
                        .get("sasl.jaas.config"))
                .endsWith("username=\"alice\" password=\"a\\\"b\";");
    }

    @Test
    void theOffsetGapNeedsNoChoiceAndAnEarlierOneIsKept() {
        assertThat(setup().print()).doesNotContain("offset gap");
        assertThat(site("mirrors.yaml")).content().doesNotContain("offset.gap");
        settings.put("failover.offset.gap", "5000");
        setup();
        settings.clear();
        setup();
        assertThat(site("mirrors.yaml")).content().containsPattern("failover.offset.gap: \"?5000");
    }

    @Test
    void aRerunKeepsTheSettingsUntilTheyAreOverriddenOrDeleted() throws IOException {
        settings.putAll(Map.of("acls.sync.enabled", "false", "groups.include", "shop-.*"));
        setup();
        settings.clear();
        assertThat(setup().files()).allMatch(file -> file.result() == Result.UNCHANGED);

        settings.put("groups.include", "audit-.*");
        setup();
        assertThat(site("east/grants.sh")).content().contains("audit-").doesNotContain("shop-");
        assertThat(site("mirrors.yaml")).content().containsPattern("acls.sync.enabled: \"?false");

        settings.clear();
        Files.writeString(
                site("mirrors.yaml"), Files.readString(site("mirrors.yaml")).replaceAll(".*groups.include.*\n", ""));
        assertThat(setup().files()).noneMatch(file -> file.result() == Result.CONFLICT);
        assertThat(site("east/grants.sh")).content().doesNotContain("audit-");
    }

    @Test
    void onlyTheDismissalsOfOneWayEndWithThatOption() {
        oneWay = true;
        setup();
        oneWay = false;
        setup();
        assertThat(site("mirrors.yaml")).content().doesNotContain("failback");

        settings.put("check.dismissed", "failback,switchover");
        setup();
        settings.clear();
        setup();
        assertThat(site("mirrors.yaml")).content().contains("failback,switchover");
    }

    @Test
    void wideGrantsAndTheAllowedTopicsAreExplained() {
        topics = List.of("orders", "billing-(eu|us)");
        assertThat(setup().print())
                .contains(
                        "cannot express the pattern 'billing-(eu|us)', so the grants cover the topics with the prefix billing-")
                .contains("allows all topics", "overwrite or empty any topic");
        allowed = List.of("orders*", "billing-eu");
        assertThatThrownBy(this::setup).hasMessageContaining("also covers billing-*");
        allowed = List.of("*");
        assertThat(setup().print()).doesNotContain("rolling restart");
    }

    @Test
    void secretsCannotBeInsideTheDirectory() throws IOException {
        Files.createSymbolicLink(dir.resolve("link"), Files.createDirectory(site("")));
        for (Path inside : List.of(site("secrets"), dir.resolve("link/secrets"), site(""))) {
            assertThatThrownBy(() -> Layout.of(site(""), Optional.of(inside)))
                    .hasMessageContaining("neither contains the other");
        }
    }
}
