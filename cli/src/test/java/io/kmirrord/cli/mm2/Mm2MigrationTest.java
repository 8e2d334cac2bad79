// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.apply.MirrorsFile;
import io.kmirrord.cli.apply.MirrorsYaml;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeCluster.Run;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import io.kmirrord.testkit.junit.Golden;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Mm2MigrationTest {
    private static final Path FILES = Path.of("src", "test", "resources", "mm2");

    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path dir;

    private static Mm2Migration migrate(Map<String, String> more) {
        var values = new TreeMap<>(Map.of("clusters", "a,b", "a->b.enabled", "true", "a.bootstrap.servers", "h:1"));
        values.putAll(more);
        return dedicated("mm2.properties", values, Optional.empty());
    }

    private static MirrorDefinition mirror(Map<String, String> more) {
        var migration = migrate(more);
        assertThat(MirrorsFile.read("it", MirrorsYaml.print(migration.mirrors()), Set.of()))
                .as("apply reads it back")
                .isEqualTo(migration.mirrors());
        return migration.mirrors().get(0);
    }

    private static String setting(MirrorDefinition mirror, String key) {
        return Objects.requireNonNull(mirror.settings()).getOrDefault(key, "default");
    }

    private Run keepPrefix(String more) throws Exception {
        var file = Files.writeString(
                dir.resolve("mm2.properties"), "clusters=a,b\na->b.enabled=true\na.bootstrap.servers=h:1\n" + more);
        return cluster.run("migrate-mm2", "--keep-prefix", file.toString());
    }

    @Test
    void theDefaultNamingBecomesATopicPrefixOnRequest() throws Exception {
        var run = keepPrefix("topics=orders,pay.*\ntopics.exclude=payroll\nreplication.policy.separator=_\n");

        var mirror = MirrorsFile.read("it", run.out(), Set.of()).get(0);
        assertThat(setting(mirror, "topic.prefix")).isEqualTo("a_");
        assertThat(setting(mirror, "acls.sync.enabled")).isEqualTo("default");
        assertThat(mirror.topics()).containsExactly("a_orders", "a_pay.*");
        assertThat(mirror.exclude()).contains("a_payroll", "a_heartbeats");
        assertThat(run.out()).contains("ACLs are not synced with a topic prefix");
        var applied = cluster.run(
                "apply",
                "-f",
                Files.writeString(dir.resolve("mirrors.yaml"), run.out()).toString());
        assertThat(applied.exitCode()).as(applied.err()).isZero();
    }

    @Test
    void onlyTheDefaultPolicyHasAKnownPrefix() throws Exception {
        var identity =
                keepPrefix("replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy\n");
        assertThat(setting(MirrorsFile.read("it", identity.out(), Set.of()).get(0), "topic.prefix"))
                .isEqualTo("default");
        assertThat(keepPrefix("replication.policy.class=com.example.Policy\n").err())
                .contains("com.example.Policy", "are unknown");
    }

    @ParameterizedTest
    @CsvSource({
        "com.amazonaws.kafka.samples.CustomMM2ReplicationPolicy, have the source's names",
        "com.example.CustomMM2ReplicationPolicy, are unknown"
    })
    void anotherPolicyIsNotSaidToAddAPrefix(String policy, String note) {
        var migration = migrate(Map.of("replication.policy.class", policy, "b->a.enabled", "false"));

        assertThat(migration.notes().getFirst()).contains(note);
        assertThat(migration.notes() + " " + migration.properties()).doesNotContain("--keep-prefix", "a.orders");
    }

    @Test
    void keepingAnInvalidPrefixIsNotAdvised() {
        assertThat(migrate(Map.of("replication.policy.separator", "/")).notes().getFirst())
                .contains("a/orders")
                .doesNotContain("--keep-prefix");
    }

    @Test
    void everyAddedExclusionAndEveryGuessIsDisclosed() {
        var values = Map.of(
                "clusters",
                "a,b",
                "a->b.enabled",
                "true",
                "b->a.enabled",
                "true",
                "sync.topic.configs.interval.seconds",
                "0");
        var migration = dedicated("mm2.properties", values, Optional.of("b"));
        var mirror = migration.mirrors().getFirst();

        assertThat(mirror.exclude()).contains("b\\..*", "heartbeats");
        assertThat(String.join("\n", migration.notes()))
                .contains(mirror.exclude())
                .contains(setting(mirror, "groups.exclude").split(",", -1))
                .contains("has all topics", "only wrote checkpoints", "configs.sync.interval.ms=1000");
    }

    @Test
    void mirrorsAndProfilesArePrintedWithoutSecrets() throws Exception {
        var run =
                cluster.run("migrate-mm2", FILES.resolve("west-east.properties").toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.OK);
        Golden.check("mm2-mirrors.yaml", run.out());
        Golden.check("mm2-profile.properties", run.err());
        assertThat(run.out() + run.err()).doesNotContain("0ub4dor");
    }

    /** Omitting a pattern that RE2 does not support would go unnoticed, so the pattern prevents the file from being applied. */
    @Test
    void anUnconvertiblePatternPreventsApplyingTheFile() throws Exception {
        var printed = cluster.run(
                        "migrate-mm2", FILES.resolve("west-east.properties").toString())
                .out();
        var file = Files.writeString(dir.resolve("mirrors.yaml"), printed);
        var refused = cluster.run("apply", "-f", file.toString());
        assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(refused.err()).contains("(?!internal).*-events");
        Files.writeString(file, printed.replace("(?!internal).*-events", ".*-events"));
        assertThat(cluster.run("apply", "-f", file.toString()).exitCode()).isEqualTo(ExitCode.OK);
        assertThat(cluster.state.view().mirrors()).containsExactly("west");
    }

    /** The keys are those that the classes of connect-mirror 4.3.1 define. */
    @Test
    void everyPropertyOfMirrorMakerIsAccountedFor() throws Exception {
        var keys = Files.readAllLines(FILES.resolve("keys-4.3.1.txt"));
        assertThat(keys).hasSizeGreaterThan(100);
        for (var key : keys) {
            for (var property : new String[] {key, "a->b." + key, "a." + key, "b." + key, "a.consumer." + key}) {
                if (!property.equals("clusters") && !property.equals("a->b.enabled")) {
                    var fate = Objects.requireNonNull(
                            migrate(Map.of(property, "1")).properties().get(property), property);
                    assertThat(fate.text()).as(property).isNotBlank().doesNotContain("not a known");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "orders                 | orders          | ''",
                "orders-[0-9]+          | orders-[0-9]+   | ''",
                "a.b                    | a.b             | only this name",
                "(?!x).*                | (?!x).*         | is not a valid RE2 pattern",
                "(a)\\1                 | (a)\\1          | is not a valid RE2 pattern",
                "a*+                    | a*+             | is not a valid RE2 pattern",
                "[a-z&&[^x]]+           | (?=)[a-z&&[^x]]+| nested character classes",
                "(?i)orders.*           | (?i)orders.*    | only to itself"
            })
    void javaPatternsKeepTheirMeaningOrAreReported(String java, String text, String remark) {
        var pattern = JavaPattern.of(java);
        assertThat(pattern.text()).isEqualTo(text);
        assertThat(pattern.remark()).contains(remark);
        assertThat(pattern.remark().isEmpty()).isEqualTo(remark.isEmpty());
    }

    @Test
    void mirrorMakersDefaultsAreMadeExplicit() {
        var mirror = mirror(Map.of("b->a.enabled", "false"));
        assertThat(mirror.topics()).containsExactly(".*");
        assertThat(mirror.exclude()).contains("mm2.*\\.internal", "heartbeats");
        assertThat(setting(mirror, "groups.exclude")).contains("connect-.*");
        assertThat(setting(mirror, "acls.include")).isEqualTo("topic;.*;*;*;*");
    }

    @Test
    void writePermissionsAreSyncedForMirrorTopicsAndTheExceptionsAreNamed() {
        assertThat(setting(mirror(Map.of()), "acls.exclude")).isEqualTo("default");
        assertThat(setting(mirror(Map.of("topics.exclude", "tmp")), "acls.exclude"))
                .isEqualTo("topic;tmp;*;*;*");
        assertThat(setting(mirror(Map.of()), "acls.write.scope")).isEqualTo("mirrored");
        assertThat(migrate(Map.of()).notes()).anyMatch(note -> note.contains("WRITE and ALL, except on the topic *"));
    }

    @Test
    void theDefaultReplicationFactorIsKeptAndNoted() {
        assertThat(setting(mirror(Map.of()), "replication.factor")).isEqualTo("2");
        assertThat(migrate(Map.of()).notes()).anyMatch(note -> note.contains("replication.factor=2"));
        var given = Map.of("a->b.replication.factor", "-1");
        assertThat(setting(mirror(given), "replication.factor")).isEqualTo("-1");
        assertThat(migrate(given).notes()).noneMatch(note -> note.contains("replication.factor"));
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_MSK_IAM, client, b-1.x.c2.kafka.eu-west-1.amazonaws.com:9098, eu-west-1",
        "OAUTHBEARER, login, boot-x.c1.kafka-serverless.us-east-2.amazonaws.com:9098, us-east-2",
        "AWS_MSK_IAM, client, kafka.example.com:9098, ''"
    })
    void mskIamIsConverted(String mechanism, String handler, String servers, String region) {
        var migration = migrate(Map.of(
                "a.bootstrap.servers",
                servers,
                "a.security.protocol",
                "SASL_SSL",
                "a.sasl.mechanism",
                mechanism,
                "a.sasl." + handler + ".callback.handler.class",
                "software.amazon.msk.auth.iam.Handler",
                "a.sasl.jaas.config",
                "x.Module required awsRoleArn=\"arn:aws:iam::1:role/r\" awsRoleSecretAccessKey=\"hidden\";"));
        assertThat(migration.profiles().get("a"))
                .contains("sasl.mechanism=OAUTHBEARER\n", "sasl.aws.region=" + region + "\n", "arn:aws:iam::1:role/r")
                .contains("sasl.aws.credentials.file=/etc/kmirrord/secrets/a-aws.json")
                .doesNotContain("hidden", "sasl.oauthbearer");
        assertThat(migration.properties().values())
                .extracting(PropertyResult::kind)
                .containsOnly(PropertyResult.Kind.TAKEN_OVER);
    }

    @Test
    void groupsAreSyncedUnlessTheirOffsetsWereOfNoUseBefore() {
        assertThat(setting(mirror(Map.of("sync.group.offsets.enabled", "false")), "groups.exclude"))
                .as("they were translated")
                .doesNotStartWith(".*");
        assertThat(setting(
                        mirror(Map.of("sync.group.offsets.enabled", "false", "emit.checkpoints.enabled", "false")),
                        "groups.exclude"))
                .isEqualTo(".*");
        assertThat(setting(mirror(Map.of("groups", "")), "groups.exclude"))
                .as("an empty list means no groups in MirrorMaker 2, and all groups in kmirrord")
                .isEqualTo(".*");
    }

    @Test
    void aFlowsOwnValueOverridesTheGlobalOne() {
        var migration = migrate(Map.of("topics", "x", "a->b.topics", "y"));
        assertThat(migration.mirrors().get(0).topics()).containsExactly("y");
        assertThat(migration.properties().get("topics"))
                .isEqualTo(PropertyResult.notNeeded("a->b.topics overrides it"));
    }

    @Test
    void corruptFilesAreConvertedOrRejectedWithAReason() throws Exception {
        var text = Files.readString(FILES.resolve("west-east.properties"));
        var accepted = new HostileInput("files of MirrorMaker 2", 100, 64 << 20)
                .feed(random -> TextMutations.of(text, random), damaged -> {
                    var properties = new Properties();
                    try {
                        properties.load(new StringReader(damaged));
                    } catch (IllegalArgumentException e) {
                        // mirrorctl reports these as BAD_FILE
                        return false;
                    }
                    var values = new TreeMap<String, String>();
                    properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
                    try {
                        var migration = dedicated("it", values, Optional.empty());
                        assertThat(migration.properties())
                                .containsKeys(values.keySet().toArray(String[]::new));
                        return true;
                    } catch (CliException e) {
                        return false;
                    }
                });
        assertThat(accepted).isPositive();
    }

    @Test
    void aFileWithSeveralTargetsNeedsOne() throws Exception {
        var text =
                "clusters=a,b\na->b.enabled=true\nb->a.enabled=true\na.bootstrap.servers=h:1\nb.bootstrap.servers=i:1\n";
        var file = Files.writeString(dir.resolve("mm2.properties"), text).toString();
        assertThat(cluster.run("migrate-mm2", file).err()).contains("KM1007", "its flows are b, a", "--target");
        assertThat(cluster.run("migrate-mm2", file, "--target", "c").err()).contains("flows are b, a");
        var run = cluster.run("migrate-mm2", file, "--target", "a");
        assertThat(run.out()).contains("source: b", "a topic is writable on only one", "- a\\..*");
        assertThat(run.err()).contains("bootstrap.servers=i:1");
        Files.writeString(dir.resolve("mm2.properties"), "clusters=a,b\n");
        assertThat(cluster.run("migrate-mm2", file).err()).contains("no enabled replication flow");
    }

    @Test
    void clusterOptionsAreRejected() {
        var run = cluster.run("-o", "json", "migrate-mm2", "x");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--output cannot be used before migrate-mm2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GSSAPI | com.sun.security.auth.module.Krb5LoginModule required keyTab=\"/k\" principal=\"m@X\";"
                        + " | sasl.kerberos.keytab=/k\\nsasl.kerberos.principal=m@X",
                "OAUTHBEARER | x.OAuthBearerLoginModule required clientId='me' clientSecret=\"hidden\" scope=s;"
                        + " | client.id=me",
                "OAUTHBEARER | x.M required oauth.scope=s oauth.audience=a oauth.sasl.extension.pool=p;"
                        + " | scope=s\\nsasl.oauthbearer.audience=a\\nsasl.oauthbearer.extension.pool=p",
                "OAUTHBEARER | x.M required oauth.access.token.location=\"/t\"; | sasl.oauthbearer.token.file=/t",
                "PLAIN | x.PlainLoginModule required username=\"${env:USER}\" password=\"hidden\";"
                        + " | # fill in, from ${env:USER}:",
                "PLAIN | ${file:/etc/x:jaas} | sasl.username=\\n# write to this file: password in sasl.jaas.config"
            })
    void credentialsBecomeSettingsAndFiles(String mechanism, String jaas, String expected) {
        var profile = migrate(Map.of(
                        "a.security.protocol", "SASL_SSL", "a.sasl.mechanism", mechanism, "a.sasl.jaas.config", jaas))
                .profiles()
                .get("a");
        assertThat(profile).contains(expected.replace("\\n", "\n")).doesNotContain("hidden");
    }

    private static Mm2Migration dedicated(String file, Map<String, String> values, Optional<String> wanted) {
        Map<String, String> labels = values.keySet().stream().collect(Collectors.toMap(key -> key, key -> key));
        return Mm2Migration.convert(file, "", Mm2Input.dedicated(values, labels), wanted, false);
    }
}
