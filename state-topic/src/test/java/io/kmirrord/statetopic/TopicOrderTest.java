// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.OrderSetting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TopicOrderTest {
    private static TopicOrder order(String text) {
        return new TopicOrder(OrderSetting.parse(text));
    }

    private static OrderAdvice advice(Map<String, String> settings, String... topics) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.profile", "west");
        return new OrderAdvice("west", MirrorSettings.usable(config).orElseThrow(), List.of(topics));
    }

    @Test
    void aNamePrecedesThePatternsAndThosePrecedeTheRest() {
        assertThat(order("db.* > .* > db-state, .*-offsets").stages(List.of("db-1", "db-state", "a-offsets", "other")))
                .containsExactly(List.of(List.of("db-1"), List.of("other"), List.of("a-offsets", "db-state")));
    }

    @Test
    void ordersAreIndependentAndSkipEmptyStages() {
        assertThat(order("a>b>c;d>e").stages(List.of("a", "c", "d", "other")))
                .containsExactly(List.of(List.of("a"), List.of("c")));
    }

    @Test
    void onlyOmittedPredecessorsAreNamed() {
        assertThat(order("a>b,c>d").omittedBefore(Set.of("b"), List.of("a", "b", "c", "d")))
                .containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a,b", "a>", "a>>b", "a,>b", "a>b>a", "a>b;"})
    void aMalformedOrderIsRejected(String text) {
        assertThatThrownBy(() -> OrderSetting.parse(text)).hasMessageStartingWith("'" + text + "'; accepted:");
    }

    @ParameterizedTest
    @CsvSource({
        "_schemas,connect-offsets",
        "schemahistory.shop,connect-cluster-offsets",
        "kafkasql-journal,my_connect_offsets"
    })
    void usualNamesGiveAnOrderWithTheDestinationsNames(String schemas, String offsets) {
        assertThat(advice(Map.of("topic.prefix", "w."), "w." + offsets, "w.orders", "w." + schemas)
                        .suggestedOrder())
                .contains("w." + schemas + ">.*>w." + offsets);
    }

    @Test
    void otherNamesGiveNoAdvice() {
        OrderAdvice advice = advice(Map.of(), "orders", "carbon-offsets", "connect-configs");

        assertThat(advice.suggestedOrder()).isEmpty();
    }

    @Test
    void anOrderWithoutEffectIsReported() {
        Map<String, String> enabled = Map.of(OrderSetting.KEY, "a>b", MirrorSettings.CONSISTENT, "true");

        assertThat(advice(enabled, "a", "b").setting()).isEmpty();
        assertThat(advice(enabled, "a", "c").setting().orElseThrow()).startsWith("no topic of the mirror matches b ");
        assertThat(advice(Map.of(OrderSetting.KEY, "a>b", MirrorSettings.CONSISTENT, "false"), "a", "b")
                        .setting()
                        .orElseThrow())
                .contains("--unset consistent.failover");
    }
}
