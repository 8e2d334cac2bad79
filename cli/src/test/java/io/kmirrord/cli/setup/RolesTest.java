// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ClientFiles;
import io.kmirrord.statetopic.TopicPatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The roles of a generated site after its first day: on another host, after a failover, and in an uninstallation. */
final class RolesTest {
    private static final String BILLING =
            "Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=billing-eu, patternType=LITERAL)`:\n";

    @TempDir
    Path dir;

    private final SampleCluster east = new SampleCluster("east");
    private final SampleCluster west = new SampleCluster("west");
    private final Map<String, String> principals = new HashMap<>();
    private ScriptHost host;

    @BeforeEach
    void installTheTools() throws IOException {
        host = new ScriptHost(dir);
        for (String tool : List.of("kafka-acls", "kafka-configs", "kafka-topics")) {
            host.write(tool, "");
            host.program(tool, """
                    shift 4
                    case $1 in
                    --describe | --list) cat "$ROOT/$(basename "$0")" ;;
                    *) echo "$*" >>"$ROOT/calls" ;;
                    esac
                    """);
        }
    }

    private void setup() {
        TopicPatterns topics = TopicPatterns.parse(List.of("orders", "billing-.*"));
        SetupOptions options =
                new SetupOptions("east", "west", topics, Map.of(), List.of(), principals, "", false, false);
        var _ = new Setup(options, Layout.of(dir.resolve("site"), Optional.empty()), Map.of())
                .write(east.facts(), west.facts(), Optional::empty);
    }

    /** Returns the changes that a script makes. */
    private List<String> changes(String script, String option, int exitCode, String output) throws Exception {
        Path calls = host.write("calls", "");
        ScriptHost.Run run = host.run("site/" + script, "admin", option);
        assertThat(run.output()).contains(output);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return Files.readAllLines(calls);
    }

    private static String acl(String principal) {
        return "\t(principal=" + principal + ", host=*, operation=READ, permissionType=ALLOW)\n";
    }

    @Test
    void onlyTheSourcesDaemonsCanCreateTheTopicsThatShowAClosure() throws Exception {
        setup();
        assertThat(changes("west/grants.sh", "", 0, "in place"))
                .contains("--add --allow-principal User:kmirrord --operation Create --operation Read --operation Write"
                        + " --operation DescribeConfigs --topic __mirror_state --topic __mirror_progress");
        assertThat(changes("east/grants.sh", "", 0, "in place"))
                .filteredOn(call ->
                        call.contains("User:kmirrord ") && call.matches(".*--topic __mirror_(state|progress).*"))
                .isNotEmpty()
                .noneMatch(call -> call.contains("Create"));
    }

    @Test
    void theRevocationRemovesEveryGrantAndOnlyTheCreatedUsers() throws Exception {
        principals.put("operator", "User:o'brien");
        setup();
        List<String> granted = changes("west/grants.sh", "", 0, "in place").stream()
                .filter(call -> call.startsWith("--add "))
                .map(call -> call.replace("--add ", "--remove --force "))
                .toList();
        host.write("kafka-configs", """
                SCRAM credential configs for user-principal 'kmirrord' are SCRAM-SHA-512=iterations=4096
                SCRAM credential configs for user-principal 'o'brien' are SCRAM-SHA-512=iterations=4096
                """);
        List<String> revoked = changes("west/revoke.sh", "", 0, "west: the grants are revoked");
        assertThat(revoked.subList(0, revoked.size() - 1)).isNotEmpty().isEqualTo(granted);
        assertThat(revoked.getLast())
                .isEqualTo("--alter --entity-type users --entity-name kmirrord --delete-config SCRAM-SHA-512");

        host.write("kafka-acls", BILLING + acl("User:mirror"));
        assertThat(changes("west/revoke.sh", "", 0, "nothing else needs:\n" + BILLING))
                .isEqualTo(revoked);
    }

    @Test
    void nothingIsRevokedWhileTheStateTopicExists() throws Exception {
        setup();
        host.write("kafka-topics", "__mirror_state\norders\n");
        assertThat(changes("east/revoke.sh", "", 3, "still has its state topic"))
                .isEmpty();

        host.write("site/consent.sh", "KMIRRORD_UNINSTALLED=true sh site/east/revoke.sh admin");
        assertThat(changes("consent.sh", "", 0, "revoked")).isNotEmpty();
    }

    @Test
    void keysThatWereSuppliedBeforeTheFirstRunStayOutOfVersionControl() throws IOException {
        host.write("site-secrets/east-operator.pem", "key");
        setup();
        assertThat(dir.resolve("site-secrets/.gitignore")).hasContent("*");

        Files.delete(dir.resolve("site-secrets/.gitignore"));
        principals.put("operator", "User:alice");
        setup();
        assertThat(dir.resolve("site-secrets/.gitignore")).doesNotExist();
    }

    @Test
    void theRevocationOpensNoResource() throws Exception {
        host.write("kafka-configs", "  allow.everyone.if.no.acl.found=null sensitive=true\n");
        west.set(ClusterFacts.ALLOW_EVERYONE, "");
        west.allow("User:shop", ResourceType.TOPIC, "billing-eu", PatternType.LITERAL);
        west.allow("User:mirror", ResourceType.TOPIC, "orders", PatternType.LITERAL);
        setup();
        assertThat(changes("east/revoke.sh", "", 3, "was not set when")).isEmpty();
        assertThat(changes("west/revoke.sh", "", 3, "Kafka hides the value")).isEmpty();

        host.write("kafka-acls", BILLING + acl("User:mirror"));
        assertThat(changes("west/revoke.sh", "--allow-everyone=true", 3, "could become open"))
                .isEmpty();

        host.write("kafka-acls", BILLING + acl("User:mirror") + acl("User:shop"));
        assertThat(String.join("\n", changes("west/revoke.sh", "--allow-everyone=true", 0, "revoked")))
                .contains("--topic billing-eu", "--topic __mirror_state")
                .doesNotContain("--topic orders", "--cluster");
        assertThat(String.join("\n", changes("west/revoke.sh", "--allow-everyone=false", 0, "revoked")))
                .contains("--topic orders", "--cluster");
    }

    @ParameterizedTest
    @CsvSource({"SSL, '', pem", "SSL, '', p12", "SASL_SSL, GSSAPI, keytab", "SASL_SSL, OAUTHBEARER, token"})
    void theRecoveryRolesFilesWorkInAnotherDirectory(String protocol, String mechanism, String extension)
            throws IOException {
        east.security = new ClientSecurity(protocol, mechanism, "", mechanism.isEmpty(), true, Map.of());
        Account.ROLES.forEach(role -> principals.put("east." + Account.word(role), "User:" + Account.word(role)));
        String name = "east-recovery." + extension;
        Path original = host.write("site-secrets/" + name, "key").toRealPath();
        host.write("site-secrets/passwords.properties", "east-recovery.p12=secret\n");
        setup();
        String text = Files.readString(dir.resolve("site-secrets/east-recovery.properties"));
        Path client = host.write("broker/east-recovery.properties", text);
        Path copy = host.write("broker/" + name, "key");
        assertThat(ClientFiles.readWithKey(client).toString()).contains(original.toString());

        Files.delete(original);
        assertThat(ClientFiles.readWithKey(client).toString())
                .contains(copy.toString())
                .doesNotContain("site-secrets");
        assertThat(ClientFiles.readWithKey(host.write("broker/other.properties", text))
                        .toString())
                .as("the key of another client file")
                .contains(original.toString());
    }
}
