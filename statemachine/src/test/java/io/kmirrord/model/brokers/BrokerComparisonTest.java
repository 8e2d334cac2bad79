// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.brokers.BrokerConfig.Origin;
import io.kmirrord.model.brokers.BrokerDifference.Change;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokerComparisonTest {
    private static final String TIMEOUT = "transaction.max.timeout.ms";
    private static final String HIDDEN = "<hidden>";

    private final Map<Integer, Map<String, BrokerConfig>> source = new HashMap<>(Map.of(1, broker()));
    private final Map<Integer, Map<String, BrokerConfig>> destination = new HashMap<>(Map.of(1, broker()));
    private final Map<String, FeatureLevel> features = new HashMap<>();
    private final Set<GroupFeature> used = new HashSet<>();
    private final Set<String> dismissed = new HashSet<>();

    /** Some of Kafka's defaults, and settings in the form {@code key=value}. */
    private static Map<String, BrokerConfig> broker(String... settings) {
        Map<String, BrokerConfig> configs = new HashMap<>();
        put(
                configs,
                Origin.DEFAULT,
                TIMEOUT + "=900000",
                "listeners=PLAINTEXT://:9092",
                "sasl.enabled.mechanisms=GSSAPI",
                "ssl.client.auth=none",
                "ssl.principal.mapping.rules=DEFAULT",
                "delegation.token.secret.key=",
                "group.coordinator.rebalance.protocols=classic,consumer,streams");
        put(configs, Origin.FILE, settings);
        return configs;
    }

    private static void put(Map<String, BrokerConfig> configs, Origin origin, String... settings) {
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            boolean hidden = parts[1].equals(HIDDEN);
            configs.put(parts[0], new BrokerConfig(hidden ? "" : parts[1], hidden, origin));
        }
    }

    private BrokerComparison compare() {
        return BrokerComparison.of(source, destination, features, used, dismissed);
    }

    private List<String> advice() {
        return compare().differences().stream()
                .flatMap(difference -> difference.steps().stream())
                .map(Step::text)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "transaction.max.timeout.ms | 3600000 | 900000",
                "group.min.session.timeout.ms | 1000 | 6000",
                "offset.metadata.max.bytes | 65536 | 4096",
                "connections.max.idle.ms | -1 | 600000",
                "delete.topic.enable | true | false",
                "compression.type | producer | zstd"
            })
    void onlyTheHarmfulDirectionDiffers(String key, String generous, String strict) {
        source.put(1, broker(key + "=" + generous));
        destination.put(1, broker(key + "=" + strict));
        assertThat(compare().differences())
                .extracting(BrokerDifference::key, BrokerDifference::source, BrokerDifference::present)
                .containsExactly(tuple(key, generous, strict));

        source.put(1, broker(key + "=" + strict));
        destination.put(1, broker(key + "=" + generous));
        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of()));
    }

    @Test
    void everyDestinationBrokerMustMeetTheMostDemandingSourceBroker() {
        source.putAll(Map.of(
                1, broker(TIMEOUT + "=1000000"), 2, broker(TIMEOUT + "=3600000"), 3, broker(TIMEOUT + "=2000000")));
        destination.putAll(Map.of(2, broker(TIMEOUT + "=3600000"), 3, broker()));

        assertThat(advice())
                .containsExactly(
                        "set transaction.max.timeout.ms=3600000 in server.properties of brokers 1, 3 (now 900000), and restart");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "super.users",
                "allow.everyone.if.no.acl.found",
                "delegation.token.secret.key",
                "opa.authorizer.url"
            })
    void aHiddenKeyDiffersIfOnlyTheSourceSetsItAndIsNotCheckedIfBothDo(String key) {
        source.put(1, broker(key + "=" + HIDDEN));
        assertThat(advice())
                .singleElement()
                .asString()
                .startsWith(
                        key + " is not set on broker 1, but set to a hidden value on the source; applications need ");
        assertThat(compare().notChecked()).isEmpty();

        destination.put(1, broker(key + "=" + HIDDEN));
        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of(key)));

        source.put(1, broker());
        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of()));
    }

    @Test
    void aKeyThatBypassesAclsIsReplacedByAcls() {
        source.put(1, broker("allow.everyone.if.no.acl.found=" + HIDDEN));

        assertThat(advice()).singleElement().asString().contains("their own ACLs");
    }

    @Test
    void keysAreDismissedOneByOne() {
        source.put(1, broker("super.users=" + HIDDEN, TIMEOUT + "=3600000"));
        dismissed.add("super.users");

        assertThat(compare().differences()).extracting(BrokerDifference::key).containsExactly(TIMEOUT);
    }

    @Test
    void defaultsAndInvisibleKeysOfOtherVersionsAreNoNoise() {
        Map<String, BrokerConfig> old = broker(
                "zookeeper.connect=zk:2181",
                "inter.broker.protocol.version=2.8",
                "num.io.threads=32",
                "ssl.keystore.password=" + HIDDEN,
                "config.providers.file.class=" + HIDDEN);
        put(old, Origin.DEFAULT, "group.max.session.timeout.ms=9000000", "a.removed.key=1");
        source.put(1, old);
        destination.values().forEach(configs -> put(configs, Origin.DEFAULT, "group.max.session.timeout.ms=1800000"));

        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of()));
    }

    @Test
    void anUnclassifiedKeyIsComparedIfBothClustersHaveIt() {
        source.put(1, broker("new.key=1", "vendor.key=1"));
        destination.put(1, broker("new.key=2"));

        assertThat(compare().differences()).extracting(BrokerDifference::key).containsExactly("new.key");
        assertThat(compare().notChecked()).containsExactly("vendor.key");
    }

    @Test
    void aLimitThatTheSourcesVersionLacksIsUnlimitedOnTheSource() {
        destination.put(1, broker("max.decompressed.message.bytes=1000"));

        assertThat(compare().differences()).extracting(BrokerDifference::source).containsExactly("2147483639");
    }

    @Test
    void aFeatureAndItsConfigsCountOnlyIfAGroupUsesThem() {
        source.put(1, broker("group.consumer.assignors=range,com.shop.Assignor"));
        destination.put(
                1, broker("group.consumer.assignors=uniform,range", "group.coordinator.rebalance.protocols=classic"));
        features.put("group.version", new FeatureLevel(0, 1));
        assertThat(advice()).isEmpty();

        used.add(GroupFeature.CONSUMER);
        assertThat(advice())
                .satisfiesExactly(
                        step -> assertThat(step)
                                .startsWith("set group.consumer.assignors=uniform,range,com.shop.Assignor "),
                        step -> assertThat(step)
                                .startsWith("set group.coordinator.rebalance.protocols=classic,consumer "),
                        step -> assertThat(step).isEqualTo("kafka-features.sh upgrade --feature group.version=1"));
    }

    @Test
    void shareGroupsNeedTheSecondLevelOnlyForADeadLetterQueue() {
        used.add(GroupFeature.SHARE);
        features.put("share.version", new FeatureLevel(1, 1));
        assertThat(advice()).isEmpty();

        used.add(GroupFeature.DEAD_LETTER_QUEUE);
        assertThat(advice())
                .containsExactly("upgrade the destination to a Kafka version that supports share.version=2");
    }

    @Test
    void aDynamicConfigIsChangedWhereItOverridesTheFile() {
        source.put(1, broker("offsets.retention.minutes=500"));
        Map<String, BrokerConfig> first = broker();
        Map<String, BrokerConfig> second = broker();
        put(first, Origin.CLUSTER, "offsets.retention.minutes=10");
        put(second, Origin.BROKER, "offsets.retention.minutes=20");
        destination.putAll(Map.of(1, first, 2, second));

        assertThat(advice())
                .containsExactly(
                        "kafka-configs.sh --alter --entity-type brokers --entity-default --add-config offsets.retention.minutes=500",
                        "kafka-configs.sh --alter --entity-type brokers --entity-name 2 --add-config offsets.retention.minutes=500");
    }

    @Test
    void listenersAreMatchedByProtocolWhateverTheirNames() {
        source.put(
                1,
                broker(
                        "listeners=APPS://:1,CERTS://:2,CONTROLLER://:3",
                        "controller.listener.names=CONTROLLER",
                        "listener.security.protocol.map=APPS:SASL_SSL,CERTS:SSL,CONTROLLER:PLAINTEXT",
                        "listener.name.apps.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN",
                        "listener.name.apps.plain.sasl.jaas.config=" + HIDDEN,
                        "listener.name.apps.scram-sha-512.sasl.jaas.config=" + HIDDEN,
                        "listener.name.certs.ssl.client.auth=required",
                        "ssl.principal.mapping.rules=RULE:^CN=(\\w+).*$/$1/"));
        destination.put(
                1,
                broker(
                        "listeners=EXTERNAL://:1",
                        "listener.security.protocol.map=EXTERNAL:SASL_SSL",
                        "ssl.client.auth=required",
                        "sasl.enabled.mechanisms=SCRAM-SHA-512"));

        assertThat(advice())
                .satisfiesExactly(
                        step -> assertThat(step).isEqualTo("add a listener with the security protocol SSL to broker 1"),
                        step -> assertThat(step)
                                .startsWith(
                                        "listener.name.external.sasl.enabled.mechanisms is SCRAM-SHA-512 on broker 1, but PLAIN on"),
                        step -> assertThat(step).startsWith("sasl.jaas.config is not set on broker 1"),
                        step -> assertThat(step)
                                .startsWith(
                                        "ssl.principal.mapping.rules is DEFAULT on broker 1, but RULE:^CN=(\\w+).*$/$1/ on"));
    }

    @Test
    void clientCertificatesThatOnlyTheDestinationRequiresDiffer() {
        String[] listener = {"listeners=SASL_SSL://:1", "sasl.enabled.mechanisms=SCRAM-SHA-512"};
        source.put(1, broker(listener));
        Map<String, BrokerConfig> strict = broker(listener);
        put(strict, Origin.FILE, "listener.name.sasl_ssl.ssl.client.auth=required");
        destination.put(1, strict);

        assertThat(advice())
                .singleElement()
                .asString()
                .isEqualTo("listener.name.sasl_ssl.ssl.client.auth is required on broker 1, but none on the source;"
                        + " applications need a client certificate that both clusters trust");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ssl.client.auth | none | required",
                "ssl.enabled.protocols | TLSv1.2,TLSv1.3 | TLSv1.3",
                "ssl.cipher.suites | '' | TLS_AES_256_GCM_SHA384",
                "ssl.principal.mapping.rules | DEFAULT | RULE:^CN=(.*?),.*$/$1/",
                "connections.max.reauth.ms | 0 | 3600000",
                "max.connections | 2147483647 | 5000",
                "max.connections.per.ip | 2147483647 | 100",
                "max.connection.creation.rate | 2147483647 | 50",
                "socket.request.max.bytes | 104857600 | 10485760",
                "delete.topic.enable | true | false",
                "create.topic.policy.class.name | '' | com.acme.Policy",
                "principal.builder.class | com.acme.Any | com.acme.Strict",
                "sasl.oauthbearer.expected.issuer | '' | https://idp.acme.example",
                "sasl.oauthbearer.allow.unverified.audience | true | false",
                "transaction.partition.verification.enable | false | true",
                "transaction.max.timeout.ms | 900000 | 60000",
                "group.max.size | 2147483647 | 100",
                "vendor.allow.on.error | true | false"
            })
    void aHardenedValueStaysAndTheApplicationsAdapt(String key, String weak, String hardened) {
        String[] listeners = {"listeners=SSL://:1,SASL_SSL://:2", "sasl.enabled.mechanisms=OAUTHBEARER"};
        Map<String, BrokerConfig> lax = broker(listeners);
        put(lax, Origin.FILE, key + "=" + weak);
        source.put(1, lax);
        for (Origin origin : List.of(Origin.FILE, Origin.CLUSTER, Origin.BROKER)) {
            Map<String, BrokerConfig> strict = broker(listeners);
            put(strict, origin, key + "=" + hardened);
            destination.put(1, strict);
            assertThat(advice())
                    .singleElement()
                    .asString()
                    .startsWith(key + " is " + hardened + " on broker 1, but " + (weak.isEmpty() ? "not set" : weak)
                            + " on the source; applications need ");
        }
    }

    @Test
    void aSecureDefaultIsNotRelaxedEither() {
        source.put(1, broker("listeners=SSL://:1", "ssl.enabled.protocols=TLSv1.1,TLSv1.2"));
        Map<String, BrokerConfig> standard = broker("listeners=SSL://:1");
        put(standard, Origin.DEFAULT, "ssl.enabled.protocols=TLSv1.2,TLSv1.3");
        destination.put(1, standard);

        assertThat(compare().differences()).extracting(BrokerDifference::change).containsExactly(Change.APPLICATIONS);
    }

    @ParameterizedTest
    @CsvSource({
        "PLAINTEXT, none, SASL_SSL, none, APPLICATIONS",
        "SASL_PLAINTEXT, none, SASL_SSL, none, APPLICATIONS",
        "SSL, none, SASL_SSL, none, APPLICATIONS",
        "SASL_SSL, none, SSL, required, APPLICATIONS",
        "SASL_SSL, none, PLAINTEXT, none, LISTENER",
        "SSL, required, SASL_SSL, required, LISTENER"
    })
    void aListenerIsAddedOnlyIfItIsStrongerThanThePresentOnes(
            String protocol, String auth, String present, String presentAuth, Change change) {
        source.put(1, broker("listeners=" + protocol + "://:1", "ssl.client.auth=" + auth));
        destination.put(1, broker("listeners=" + present + "://:1", "ssl.client.auth=" + presentAuth));

        assertThat(compare().differences())
                .extracting(BrokerDifference::key, BrokerDifference::change)
                .containsExactly(tuple("listeners", change));
    }

    @ParameterizedTest
    @CsvSource({
        "PLAIN, SCRAM-SHA-512, APPLICATIONS",
        "SCRAM-SHA-256, SCRAM-SHA-512, APPLICATIONS",
        "OAUTHBEARER, SCRAM-SHA-512, APPLICATIONS",
        "SCRAM-SHA-512, GSSAPI, APPLICATIONS",
        "SCRAM-SHA-512, PLAIN, MECHANISM"
    })
    void aMechanismIsAddedOnlyIfItIsStrongerThanThePresentOnes(String mechanism, String present, Change change) {
        source.put(1, broker("listeners=SASL_SSL://:1", "sasl.enabled.mechanisms=" + mechanism));
        destination.put(1, broker("listeners=SASL_SSL://:1", "sasl.enabled.mechanisms=" + present));

        assertThat(compare().differences()).extracting(BrokerDifference::change).containsExactly(change);
    }

    @Test
    void noAdviceExceedsAMaximumThatTheDestinationKeeps() {
        used.add(GroupFeature.CONSUMER);
        features.put("group.version", new FeatureLevel(1, 1));
        source.put(1, broker("group.consumer.session.timeout.ms=90000", "group.consumer.max.session.timeout.ms=90000"));
        Map<String, BrokerConfig> limited = broker("group.consumer.max.session.timeout.ms=50000");
        put(limited, Origin.DEFAULT, "group.consumer.session.timeout.ms=45000");
        destination.put(1, limited);

        assertThat(advice()).singleElement().asString().startsWith("group.consumer.max.session.timeout.ms is 50000");
    }

    @Test
    void twoClustersAreNotToldToSwapTheirValues() {
        source.put(1, broker("compression.type=lz4"));
        destination.put(1, broker("compression.type=zstd"));

        assertThat(advice()).singleElement().asString().startsWith("set compression.type=producer ");
    }

    @Test
    void noSecurityKeyOrClassNameIsTunable() {
        assertThat(ComparedKeys.ALL)
                .filteredOn(key -> key.endpoints() != null
                        || key.name().matches(".*(ssl|sasl|class|assignors|token|connection|acl|users).*"))
                .isNotEmpty()
                .noneMatch(key -> BrokerKeys.isTunable(key.name()));
    }

    @Test
    void textOfTheSourceStaysOnOneLine() {
        source.put(1, broker("a\nb=" + HIDDEN, TIMEOUT + "=1\n2"));

        assertThat(advice()).hasSize(2).noneMatch(step -> step.contains("\n"));
    }

    @Test
    void aServiceThatReportsFewConfigsProvesNothing() {
        assertThat(BrokerComparison.isReported(source)).isTrue();
        assertThat(BrokerComparison.isReported(Map.of(1, Map.of()))).isFalse();
        assertThat(BrokerComparison.isReported(Map.of())).isFalse();
    }
}
