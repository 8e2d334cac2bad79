// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.TopicOrder;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LinksTest {
    private final Example example = new Example();
    private final Links links = new Links();

    private List<Links.TopicSet> sets(TopicOrder order, String... topics) {
        return links.sets(List.of(topics), TopicNames.SAME, order);
    }

    private void record() {
        example.round();
        ModelSearch.outline(example.rounds, Example.TOPICS, links);
    }

    private static Links.TopicSet alone(String topic) {
        return new Links.TopicSet(List.of(topic), List.of(), false);
    }

    private static Links.TopicSet linked(List<String> groups, String... topics) {
        return new Links.TopicSet(List.of(topics), groups, true);
    }

    @Test
    void aTransactionConnectsItsInputsOutputsAndGroups() {
        example.version2(1, 100).consume(A, 0).write(B).commit();
        example.commitPlain(REPARTITION, 0);
        record();

        assertThat(sets(TopicOrder.NONE, "a", "app-repartition", "b"))
                .containsExactly(linked(List.of("g"), "a", "b"), alone("app-repartition"));
    }

    @Test
    void aTopicThatIsNotSelectedStillConnectsOthers() {
        example.version2(1, 100).write(A, REPARTITION).commit();
        example.version2(2, 100).write(B, REPARTITION).commit();
        record();

        assertThat(sets(TopicOrder.NONE, "a", "b")).containsExactly(linked(List.of(), "a", "b"));
    }

    @Test
    void aTopicOutsideOfTheRecordingConnectsOnlyIfItIsSelected() {
        example.version2(1, 100).write(A).use("new").commit();
        example.version2(2, 100).write(B).use("new").commit();
        record();

        assertThat(sets(TopicOrder.NONE, "a", "b")).containsExactly(linked(List.of(), "a"), linked(List.of(), "b"));
        assertThat(sets(TopicOrder.NONE, "a", "b", "new")).containsExactly(linked(List.of(), "a", "b", "new"));
    }

    @Test
    void anInputOutsideOfTheRecordingConnectsToo() {
        example.version2(1, 100).consume(A, 0).use("new").markers();
        record();

        assertThat(sets(TopicOrder.NONE, "a", "new")).containsExactly(linked(List.of("g"), "a", "new"));
    }

    @Test
    void aTransactionalIdConnectsTheTopicsOfAllItsProducerIds() {
        List<Round.Transaction> pending = IntStream.of(A, B)
                .mapToObj(one ->
                        new Round.Transaction(one, "id", one, (short) 0, true, 100, List.of(one), List.of(), List.of()))
                .toList();
        Round.Base base = new Round.Base(Example.TOPICS, List.of(0L, 0L, 0L), pending, List.of(), List.of());
        links.add(example.rounds.get(0).with(base), History.partitions(Example.TOPICS), 0);

        assertThat(sets(TopicOrder.NONE, "a", "b")).containsExactly(linked(List.of(), "a", "b"));
    }

    @Test
    void anOrderConnectsItsStages() {
        assertThat(sets(new TopicOrder(OrderSetting.parse("c>a")), "a", "b", "c"))
                .containsExactly(linked(List.of(), "a", "c"), alone("b"));
    }

    @Test
    void aLinkEndsWithTheLastRoundThatHasIt() {
        example.version2(1, 100).write(A, B).commit();
        record();

        links.trim(2);
        assertThat(sets(TopicOrder.NONE, "a", "b")).hasSize(1);
        links.trim(3);
        assertThat(sets(TopicOrder.NONE, "a", "b")).containsExactly(alone("a"), alone("b"));
    }

    @Test
    void aTransactionalIdAlsoConnectsAProducerThatOnlyCommitsOffsets() {
        example.version2(1, 100).write(B).commit();
        example.version2(2, 100).consume(A, 0).markers();
        record();
        Round.Transaction renewed =
                new Round.Transaction(9, "pseudonym", 2, (short) 0, true, 100, List.of(), List.of(0), List.of(), "p1");
        links.add(new Round(0, List.of(), List.of(renewed), List.of(), List.of(), List.of(), null), List.of(), 3);

        assertThat(sets(TopicOrder.NONE, "a", "b")).containsExactly(linked(List.of("g"), "a", "b"));
    }
}
