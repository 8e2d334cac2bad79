// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.model.settings.ConfigSettings.OnShrink;
import io.kmirrord.statemachine.Settings.OnGap;
import io.kmirrord.statemachine.Settings.OnLongPause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MirrorSettingsTest {

    @Test
    void onlyABootstrapServerIsRequired() throws SettingsException {
        MirrorSettings settings = MirrorSettings.parse(Map.of("source.bootstrap.servers", "a:9092, [::1]:9093"));
        assertThat(settings.source().bootstrap()).containsExactly("a:9092", "[::1]:9093");
        assertThat(settings.onGap()).isEqualTo(OnGap.CONTINUE);
        assertThat(settings.onLongPause()).isEqualTo(OnLongPause.FAIL);
        assertThat(settings.supportUncleanElection()).isFalse();
        assertThat(settings.configs())
                .isEqualTo(new ConfigSettings(Map.of(), Set.of(), 30_000, OnShrink.DELAY, 86_400_000));
    }

    @Test
    void periodicVerificationRunsOnlyIfConfigured() throws SettingsException {
        Map<String, String> values = new HashMap<>(Map.of("source.profile", "west"));
        assertThat(MirrorSettings.parse(values).verify()).isEqualTo(VerifySettings.NEVER);
        values.putAll(Map.of("verify.interval", "7d", "verify.bytes.per.second", "1000"));
        assertThat(MirrorSettings.parse(values).verify()).isEqualTo(new VerifySettings(604_800_000, 1_000));
        for (String bad : List.of("7", "0d", "7 d", "-1d", "1w", "100000d")) {
            values.put("verify.interval", bad);
            assertThat(problems(values))
                    .containsExactly("verify.interval: '" + bad
                            + "'; accepted: never, or 1 to 99999 with unit m, h or d, such as 7d");
        }
    }

    @Test
    void aSourceIsAProfileOrAddresses() throws SettingsException {
        SourceSettings source =
                MirrorSettings.parse(Map.of("source.profile", "west.eu-1")).source();
        assertThat(source.profile()).isEqualTo("west.eu-1");
        assertThat(source.bootstrap()).isEmpty();
        assertThat(problems(Map.of()))
                .containsExactly("source.profile and source.bootstrap.servers are missing; accepted: one of them");
        assertThat(problems(Map.of("source.profile", "west", "source.bootstrap.servers", "a:1")))
                .containsExactly("source.profile and source.bootstrap.servers are both set; accepted: one of them");
        assertThat(problems(Map.of("source.profile", "west", "source.address.map", "a:1=b:1")))
                .containsExactly(
                        "source.address.map cannot be combined with source.profile; set address.map in the source profile instead");
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", ".", "a/b", "../west", "a\\b", "a b", "wëst", "a\nb", "a\u0000b"})
    void aProfileNameCannotBeAPath(String name) {
        assertThat(problems(Map.of("source.profile", name)))
                .singleElement()
                .asString()
                .startsWith("source.profile: profile name '" + Printable.line(name)
                        + "'; accepted: 1 to 64 of the characters");
    }

    @Test
    void aProfileHasAtMost64Characters() throws SettingsException {
        assertThat(MirrorSettings.parse(Map.of("source.profile", "a".repeat(64))))
                .isNotNull();
        assertThat(problems(Map.of("source.profile", "a".repeat(65)))).hasSize(1);
    }

    private static List<String> problems(Map<String, String> settings) {
        return catchThrowableOfType(SettingsException.class, () -> MirrorSettings.parse(settings))
                .problems();
    }

    @Test
    void configsAreSyncedFromTheSourceUnlessExcludedOrOverridden() throws SettingsException {
        ConfigSettings configs = MirrorSettings.parse(Map.of(
                        "source.bootstrap.servers", "a:9092",
                        "topic.properties.exclude", "segment.bytes, flush.ms",
                        "topic.config.retention.ms", "5",
                        "topic.config.min.insync.replicas", "2"))
                .configs();
        assertThat(configs.wanted(Map.of(
                        "retention.ms", "1",
                        "segment.bytes", "1",
                        "flush.ms", "1",
                        "cleanup.policy", "compact",
                        "min.insync.replicas", "1",
                        "message.timestamp.difference.max.ms", "1",
                        "unclean.leader.election.enable", "true",
                        "remote.storage.enable", "true",
                        "leader.replication.throttled.replicas", "*")))
                .isEqualTo(Map.of("retention.ms", "5", "cleanup.policy", "compact", "min.insync.replicas", "2"));
    }

    @Test
    void everyProblemIsReportedWithTheAcceptedValues() {
        List<String> problems = catchThrowableOfType(
                        SettingsException.class,
                        () -> MirrorSettings.parse(Map.of(
                                "source.bootstrap.servers", "a:99999",
                                "on.gap", "skip",
                                "on.long.pause", "FULL_COPY",
                                "on.source.delete", "delete",
                                "replication.factor", "0",
                                "retry.initial.backoff.ms", "10",
                                "retry.max.backoff.ms", "5",
                                "source.address.map", "a:1=b",
                                "sasl.jaas.config", "x")))
                .problems();
        assertThat(problems)
                .containsExactlyInAnyOrder(
                        "source.bootstrap.servers: 'a:99999'; accepted: host:port, [v6]:port, port 1 to 65535",
                        "source.address.map: 'b'; accepted: host:port, [v6]:port, port 1 to 65535",
                        "on.gap: 'skip'; accepted: continue, fail",
                        "on.long.pause: 'FULL_COPY'; accepted: full-copy, fail, ignore",
                        "on.source.delete: 'delete'; accepted: keep, stop",
                        "replication.factor = '0'; accepted: -1 (default of the destination), or 1 to 32767",
                        "retry.max.backoff.ms = '5'; accepted: at least retry.initial.backoff.ms, 10",
                        "sasl.jaas.config is not a setting; if it is a topic config, write topic.config.sasl.jaas.config");
    }

    @Test
    void compactedTopicsAreNotTiered() throws SettingsException {
        ConfigSettings configs = MirrorSettings.parse(Map.of(
                        "source.bootstrap.servers", "a:9092",
                        "topic.config.remote.storage.enable", "true",
                        "topic.config.local.retention.ms", "5"))
                .configs();
        assertThat(configs.wanted(Map.of())).containsOnlyKeys("remote.storage.enable", "local.retention.ms");
        assertThat(configs.wanted(Map.of("cleanup.policy", "compact,delete"))).containsOnlyKeys("cleanup.policy");
    }

    @Test
    void problemsOfTopicConfigsAreReportedToo() {
        assertThat(catchThrowableOfType(
                                SettingsException.class,
                                () -> MirrorSettings.parse(Map.of(
                                        "source.bootstrap.servers", "a:9092",
                                        "on.source.shrink", "never",
                                        "topic.properties.exclude", "a,,b",
                                        "topic.config.remote.storage.enable", "yes")))
                        .problems())
                .containsExactlyInAnyOrder(
                        "on.source.shrink: 'never'; accepted: delay, apply, keep",
                        "topic.properties.exclude: 'a,,b'; accepted: keys of topic configs, comma-separated, such as "
                                + "segment.bytes",
                        "topic.config.remote.storage.enable = 'yes'; accepted: true or false");
    }

    private static AclSettings acls(Map<String, String> own) throws SettingsException {
        Map<String, String> all = new HashMap<>(own);
        all.put("source.bootstrap.servers", "a:9092");
        return MirrorSettings.parse(all).acls();
    }

    @Test
    void aclsAreOptInAndTheirScopeIsDeclared() throws SettingsException {
        assertThat(acls(Map.of())).isEqualTo(new AclSettings(false, List.of(), List.of(), 60_000));
        assertThat(acls(Map.of(
                        "acls.sync.enabled", "true",
                        "acls.include", "topic;orders-.*;READ;ALLOW;User:app",
                        "acls.exclude", "*;*;*;*;User:kmirrord",
                        "acls.sync.interval.ms", "500")))
                .isEqualTo(new AclSettings(
                        true,
                        List.of(new AclRule("TOPIC", "orders-.*", "READ", "ALLOW", "User:app")),
                        List.of(new AclRule("*", "*", "*", "*", "User:kmirrord")),
                        500));
        assertThat(acls(Map.of("acls.include", "group;*;*;*;*")).includes())
                .as("for a dry diff of what is not enabled")
                .hasSize(1);
    }

    @Test
    void namesAndPrincipalsOfAclRulesMayContainCommas() throws SettingsException {
        assertThat(acls(Map.of(
                                "acls.include",
                                "topic;a{1,2};describe-configs;deny;User:CN=app,OU=b ,"
                                        + " transactional-id;t;Write;*;User:CN=x,O=y"))
                        .includes())
                .containsExactly(
                        new AclRule("TOPIC", "a{1,2}", "DESCRIBE_CONFIGS", "DENY", "User:CN=app,OU=b"),
                        new AclRule("TRANSACTIONAL_ID", "t", "WRITE", "*", "User:CN=x,O=y"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "topic;a;READ;ALLOW | 'topic;a;READ;ALLOW' has 3 semicolons, but each rule needs 4; accepted: rules",
                "topic;a;READ;ALLOW;User:a,group;b;READ | has 6 semicolons",
                "topic;a;READ;ALLOW;User:a;group;b;READ;ALLOW;User:a | has 9 semicolons",
                "topic;a;READ;ALLOW;User:a;b;READ;ALLOW;User:a | 'User:a' has no comma between the principal and the next rule's resource"
                        + " type",
                "cluster;kafka-cluster;ALTER;ALLOW;User:a | 'cluster' is never synced, because it grants cluster-wide"
                        + " permissions; accepted: topic, group, transactional-id, or * for any",
                "delegation-token;t;DESCRIBE;ALLOW;User:a | 'delegation-token' is never synced",
                "user;t;DESCRIBE;ALLOW;User:a | 'user' is never synced",
                "topics;a;READ;ALLOW;User:a | 'topics' is not a valid resource type; accepted: topic, group, transactional-id,"
                        + " or * for any",
                "topic;a;PRODUCE;ALLOW;User:a | 'PRODUCE' is not a valid operation; accepted: all, read, write, create, delete,"
                        + " alter, describe, describe-configs, alter-configs",
                "topic;a;READ;yes;User:a | 'yes' is not a valid permission type; accepted: allow, deny, or * for any",
                "topic; ;READ;ALLOW;User:a | the resource name is empty",
                "topic;a;READ;ALLOW; | the principal is empty"
            })
    void anInvalidAclRuleIsReported(String rules, String problem) {
        assertThatThrownBy(() -> acls(Map.of("acls.sync.enabled", "true", "acls.include", rules)))
                .isInstanceOfSatisfying(
                        SettingsException.class,
                        refused -> assertThat(refused.problems())
                                .singleElement()
                                .asString()
                                .startsWith("acls.include: ")
                                .contains(problem));
    }

    @Test
    void aclSyncWithoutAScopeFollowsTheApplications() throws SettingsException {
        assertThat(acls(Map.of("acls.sync.enabled", "true")).followsApplications())
                .isTrue();
        assertThatThrownBy(() -> acls(Map.of("acls.sync.enabled", "yes")))
                .hasMessageContaining("acls.sync.enabled: 'yes'; accepted: true, false");
    }

    @Test
    void aPrincipalIsDistinguishedFromAPattern() {
        assertThat(List.of("User:a.b-c_d", "User:*", "User:CN=a b,OU=c/d", "Group:ops@x"))
                .allMatch(Names::isPrincipal);
        assertThat(List.of("User:a.*", "User:(a|b)", "app", "User:", ".*", "User:a+"))
                .noneMatch(Names::isPrincipal);
    }

    @Test
    void namesFollowTheRulesOfTopics() {
        assertThat(Names.mirror("west-1.a_b")).isEqualTo("west-1.a_b");
        assertThatThrownBy(() -> Names.mirror("a/b")).hasMessageContaining("'a/b'; accepted: 1 to 100");
        assertThatThrownBy(() -> Names.mirror("..")).isInstanceOf(IllegalArgumentException.class);
        assertThat(Names.isTopic("pay.*")).isFalse();
        assertThat(Names.isInternal("__consumer_offsets")).isTrue();
    }

    @Test
    void onlyUnknownTopicsWithTwoUnderscoresAreLeftBehind() {
        assertThat(List.of("__", "__audit", "__consumer_offsets_backup", "__strimzi_store_topic"))
                .allMatch(Names::isLeftBehind);
        assertThat(List.of("__consumer_offsets", "__transaction_state", "__share_group_state", "__mirror_journal.west"))
                .allMatch(Names::isInternal)
                .noneMatch(Names::isLeftBehind);
        assertThat(List.of("orders", "_schemas", "__debezium-heartbeat.shop", "__connect-offsets"))
                .noneMatch(Names::isInternal)
                .noneMatch(Names::isLeftBehind);
    }

    /** A record of the state topic may contain a megabyte of keys, and daemons read it repeatedly. */
    @Test
    void manyUnknownKeysAreCheckedCheaplyAndOnlySomeAreReported() {
        Map<String, String> forged = new HashMap<>(Map.of("source.profile", "west", "x".repeat(1_000_000), "1"));
        for (int i = 0; i < 50_000; i++) {
            forged.put("key." + i, "1");
        }
        assertThat(problems(forged)).hasSize(50).allMatch(problem -> problem.length() < 1_100);
        assertThat(problems(Map.of("source.profile", "west", "x".repeat(1_000_000), "1")))
                .singleElement()
                .asString()
                .startsWith("xxx")
                .contains("characters) ...")
                .endsWith("is not a setting");
    }

    @Test
    void eachProblemHasItsOwnKeyEvenIfAnotherKeyIsItsPrefix() {
        assertThatThrownBy(() -> MirrorSettings.parse(
                        Map.of("source.profile", "west", "replication.factor", "0", "replication", "1")))
                .isInstanceOfSatisfying(
                        SettingsException.class,
                        e -> assertThat(e.details())
                                .extracting(SettingProblem::key)
                                .containsExactly("replication.factor", "replication"));
    }
}
