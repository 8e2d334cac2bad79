// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.assessment.ReadinessItem.Step;
import io.kmirrord.statemachine.brokers.BrokerConfig.Origin;
import io.kmirrord.statemachine.brokers.BrokerDifference.Change;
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
                "transaction.max.timeout.ms | 3600000 | 900000 | 3600000",
                "group.min.session.timeout.ms | 1000 | 6000 | 1000",
                "offset.metadata.max.bytes | 65536 | 4096 | 65536",
                "connections.max.idle.ms | -1 | 600000 | -1",
                "delete.topic.enable | true | false | true",
                "compression.type | producer | zstd | producer"
            })
    void onlyTheHarmfulDirectionDiffers(String key, String generous, String strict, String wanted) {
        source.put(1, broker(key + "=" + generous));
        destination.put(1, broker(key + "=" + strict));
        assertThat(compare().differences())
                .containsExactly(new BrokerDifference(key, Change.FILE, key, wanted, strict, List.of(1)));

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
        assertThat(advice()).singleElement().asString().startsWith("set " + key + " in server.properties of broker 1");
        assertThat(compare().notChecked()).isEmpty();

        destination.put(1, broker(key + "=" + HIDDEN));
        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of(key)));

        source.put(1, broker());
        assertThat(compare()).isEqualTo(new BrokerComparison(List.of(), List.of()));
    }

    @Test
    void aKeyThatBypassesAclsComesWithTheSaferRemedy() {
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

        assertThat(compare().differences()).extracting(BrokerDifference::wanted).containsExactly("2147483639");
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
        source.put(1, broker("max.connections.per.ip=500"));
        Map<String, BrokerConfig> first = broker();
        Map<String, BrokerConfig> second = broker();
        put(first, Origin.CLUSTER, "max.connections.per.ip=10");
        put(second, Origin.BROKER, "max.connections.per.ip=20");
        destination.putAll(Map.of(1, first, 2, second));

        assertThat(advice())
                .containsExactly(
                        "kafka-configs.sh --alter --entity-type brokers --entity-default --add-config max.connections.per.ip=500",
                        "kafka-configs.sh --alter --entity-type brokers --entity-name 2 --add-config max.connections.per.ip=500");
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
                                .startsWith("set listener.name.external.sasl.enabled.mechanisms=SCRAM-SHA-512,PLAIN "),
                        step -> assertThat(step).startsWith("set listener.name.external.plain.sasl.jaas.config in "),
                        step -> assertThat(step)
                                .startsWith("set ssl.principal.mapping.rules=RULE:^CN=(\\\\w+).*$/$1/ "));
    }

    @Test
    void clientCertificatesThatOnlyTheDestinationRequiresDiffer() {
        String[] listener = {"listeners=SASL_SSL://:1", "sasl.enabled.mechanisms=SCRAM-SHA-512"};
        source.put(1, broker(listener));
        Map<String, BrokerConfig> strict = broker(listener);
        put(strict, Origin.FILE, "listener.name.sasl_ssl.ssl.client.auth=required");
        destination.put(1, strict);

        assertThat(advice()).singleElement().asString().startsWith("set listener.name.sasl_ssl.ssl.client.auth=none ");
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
