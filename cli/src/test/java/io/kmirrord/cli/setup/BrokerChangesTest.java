// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.brokers.BrokerConfig.Origin;
import io.kmirrord.model.brokers.FeatureLevel;
import io.kmirrord.model.brokers.GroupFeature;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokerChangesTest {
    private static final String AUTO_CREATE = "auto.create.topics.enable";
    private static final String TIMEOUT = "transaction.max.timeout.ms";
    private static final String SESSION = "group.consumer.session.timeout.ms";
    private static final String MAX_SESSION = "group.consumer.max.session.timeout.ms";

    private final Map<Integer, Map<String, BrokerConfig>> east = new HashMap<>(Map.of(1, broker(), 2, broker()));
    private final Map<Integer, Map<String, BrokerConfig>> west = new HashMap<>(Map.of(1, broker()));
    private Dismissals dismissed = new Dismissals(List.of());

    private static Map<String, BrokerConfig> broker() {
        Map<String, BrokerConfig> configs = new HashMap<>();
        Map.of(
                        AUTO_CREATE,
                        "true",
                        TIMEOUT,
                        "900000",
                        SESSION,
                        "45000",
                        MAX_SESSION,
                        "60000",
                        "listeners",
                        "SSL://:9093",
                        "group.coordinator.rebalance.protocols",
                        "classic,consumer")
                .forEach((key, value) -> configs.put(key, new BrokerConfig(value, false, Origin.DEFAULT)));
        return configs;
    }

    private static void set(Map<Integer, Map<String, BrokerConfig>> cluster, String key, String value) {
        set(cluster, key, value, Origin.FILE, cluster.keySet());
    }

    private static void set(
            Map<Integer, Map<String, BrokerConfig>> cluster,
            String key,
            String value,
            Origin origin,
            Set<Integer> brokers) {
        cluster.forEach((id, configs) -> {
            if (brokers.contains(id)) {
                configs.put(key, new BrokerConfig(value, false, origin));
            }
        });
    }

    private void dismiss(String items) {
        dismissed = new Dismissals(List.of(Map.of("check.dismissed", items)));
    }

    private static ClusterFacts facts(String name, Map<Integer, Map<String, BrokerConfig>> configs) {
        return new SampleCluster(name)
                .facts(new ClusterFacts.BrokerFacts(
                        configs, Map.of("group.version", new FeatureLevel(1, 1)), Set.of(GroupFeature.CONSUMER)));
    }

    private BrokerChanges ofEast(Map<String, String> earlier) {
        return BrokerChanges.of(facts("east", east), facts("west", west), earlier, dismissed);
    }

    private BrokerChanges ofWest(Map<String, String> earlier) {
        return BrokerChanges.of(facts("west", west), facts("east", east), earlier, dismissed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ssl.principal.mapping.rules | DEFAULT | RULE:^CN=(.*?),.*$/$1/",
                "ssl.client.auth | none | required",
                "ssl.enabled.protocols | TLSv1.2,TLSv1.3 | TLSv1.3",
                "ssl.enabled.protocols | TLSv1.2,TLSv1.3 | TLSv1.1",
                "delete.topic.enable | true | false",
                "max.connections.per.ip | 2147483647 | 100",
                "connections.max.idle.ms | 600000 | -1",
                "principal.builder.class | org.apache.Default | com.acme.Builder",
                "group.consumer.assignors | uniform,range | com.acme.Assignor",
                "vendor.mode | open | closed"
            })
    void aSecurityKeyOrClassNameIsAdviceWithBothValues(String key, String standard, String own) {
        set(east, key, standard, Origin.DEFAULT, east.keySet());
        set(west, key, own);

        assertThat(ofEast(Map.of()).properties()).containsOnlyKeys(AUTO_CREATE);
        assertThat(ofWest(Map.of()).properties()).containsOnlyKeys(AUTO_CREATE);
        assertThat(ofEast(Map.of()).advice() + " " + ofWest(Map.of()).advice()).contains(key, standard, own);
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "CLUSTER", "BROKER"})
    void aKeyThatOneBrokerSetsIsNeverWrittenEvenAtItsDefaultValue(Origin origin) {
        set(west, TIMEOUT, "3600000");
        set(east, TIMEOUT, "900000", origin, Set.of(2));
        set(east, AUTO_CREATE, "true", origin, Set.of(2));

        BrokerChanges changes = ofEast(Map.of());
        assertThat(changes.properties()).isEmpty();
        assertThat(String.join("\n", changes.advice()))
                .contains(
                        AUTO_CREATE + " is true on east, and true on west; set it to false",
                        TIMEOUT + " is 900000 on broker 2, but 3600000 on west; applications need");
    }

    @Test
    void aTimeoutThatIsTooShortForTheDaemonsIsAdvice() {
        set(east, TIMEOUT, "10000");
        set(west, TIMEOUT, "10000");

        assertThat(ofEast(Map.of()).properties()).doesNotContainKey(TIMEOUT);
        assertThat(ofEast(Map.of()).advice()).singleElement().asString().contains("10000", "at least 15000");
    }

    @Test
    void nothingIsWrittenForAClusterThatWithholdsItsConfigs() {
        east.clear();

        assertThat(ofEast(Map.of()).properties()).isEmpty();
        assertThat(ofEast(Map.of()).advice()).anyMatch(line -> line.startsWith(AUTO_CREATE + " is unknown on east"));
    }

    @Test
    void theFileIsTheSameDuringAndAfterTheRollingRestart() {
        set(west, TIMEOUT, "3600000");
        BrokerChanges first = ofEast(Map.of());
        assertThat(first.pending()).isEqualTo(Map.of(AUTO_CREATE, "false", TIMEOUT, "3600000"));

        first.properties().forEach((key, value) -> set(east, key, value, Origin.FILE, Set.of(1)));
        assertThat(ofEast(first.properties())).isEqualTo(first);

        first.properties().forEach((key, value) -> set(east, key, value));
        BrokerChanges last = ofEast(first.properties());
        assertThat(last.text()).isEqualTo(first.text());
        assertThat(last.pending()).isEmpty();
        assertThat(last.advice()).isEmpty();
        assertThat(ofWest(Map.of()).properties()).containsOnlyKeys(AUTO_CREATE);
    }

    @Test
    void theHarmfulLinesOfAnEarlierReleaseAreNamedAndNotRepeated() {
        set(west, "ssl.principal.mapping.rules", "DEFAULT");
        set(west, TIMEOUT, "60000");
        BrokerChanges changes =
                ofWest(Map.of("ssl.principal.mapping.rules", "DEFAULT", TIMEOUT, "900000", AUTO_CREATE, "false"));

        assertThat(changes.properties()).containsOnlyKeys(AUTO_CREATE);
        assertThat(String.join("\n", changes.advice()))
                .contains("ssl.principal.mapping.rules is in an earlier", TIMEOUT + " is in an earlier");
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker-settings", "broker-settings:" + TIMEOUT})
    void aDismissedKeyGetsNeitherALineNorAdvice(String item) {
        set(west, TIMEOUT, "3600000");
        Map<String, String> first = ofEast(Map.of()).properties();
        dismiss(item);
        assertThat(ofEast(first).pending()).containsOnlyKeys(AUTO_CREATE);

        dismiss(item + ",auto-create");
        BrokerChanges none = new BrokerChanges(Map.of(), Map.of(), List.of());
        assertThat(ofEast(first)).isEqualTo(none);
        set(east, TIMEOUT, "900000");
        set(east, AUTO_CREATE, "true");
        assertThat(ofEast(first)).isEqualTo(none);
    }

    @Test
    void noLineExceedsADismissedMaximum() {
        set(west, SESSION, "90000");
        set(west, MAX_SESSION, "120000");
        Map<String, String> first = ofEast(Map.of()).properties();
        dismiss("broker-settings:" + MAX_SESSION);

        assertThat(ofEast(Map.of()).properties()).containsOnlyKeys(AUTO_CREATE);
        assertThat(ofEast(first).properties()).containsOnlyKeys(AUTO_CREATE);
    }

    @Test
    void noLineExceedsAMaximumThatStaysBecauseTheBrokerWouldNotStart() {
        set(west, SESSION, "90000");
        set(west, MAX_SESSION, "120000");
        Map<String, String> first = ofEast(Map.of()).properties();
        assertThat(first).containsKeys(SESSION, MAX_SESSION);

        set(east, MAX_SESSION, "200000", Origin.FILE, Set.of(2));
        assertThat(ofEast(Map.of()).properties()).containsOnlyKeys(AUTO_CREATE);
        assertThat(ofEast(first).properties()).containsOnlyKeys(AUTO_CREATE);
        set(east, MAX_SESSION, "50000");
        assertThat(ofEast(first).properties()).containsOnlyKeys(AUTO_CREATE);
    }
}
