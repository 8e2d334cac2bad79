// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.Tails;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.TopicOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Searches for recovery points in an {@link Example}, whose logs it reads as the daemon does. */
final class ExampleSearch implements Logs {
    private static final List<TopicPartition> PARTITIONS = History.partitions(Example.TOPICS);

    /** By partition, the offset below which the destination may have compacted. */
    final Map<Integer, Long> limits = new HashMap<>();

    List<Round.Topic> topics = Example.TOPICS;
    String order = "";
    /** The oldest round that the journal still has. */
    int firstRound;
    /** For how long the journal has not advanced. */
    long silentMs;

    boolean late;

    private final Example example;

    ExampleSearch(Example example) {
        this.example = example;
    }

    List<Verdict> find(String... names) {
        Links links = new Links();
        Outline outline = ModelSearch.outline(journal(), topics, links);
        long newestMs = outline.last().lastMs();
        TopicOrder stages = order.isEmpty() ? TopicOrder.NONE : new TopicOrder(OrderSetting.parse(order));
        PointSearch.Rules rules = new PointSearch.Rules(
                group -> true, stages, Example.WINDOW_MS, newestMs, newestMs + silentMs, () -> late);
        return new PointSearch(outline, topics, links, this, rules)
                .find(links.sets(List.of(names), TopicNames.SAME, stages));
    }

    private List<Round> journal() {
        return example.rounds.subList(firstRound, example.rounds.size());
    }

    @Override
    public long end(TopicPartition partition) {
        return example.end(PARTITIONS.indexOf(partition));
    }

    @Override
    public long limit(TopicPartition partition) {
        return limits.getOrDefault(PARTITIONS.indexOf(partition), 0L);
    }

    @Override
    public Deletion deletion(TopicPartition partition, long logStart) {
        return example.deletion;
    }

    @Override
    public Map<TopicPartition, Tail> tails(Map<TopicPartition, Tail.Range> ranges) {
        Map<TopicPartition, Tail> tails = new HashMap<>();
        ranges.forEach((partition, range) -> {
            int number = PARTITIONS.indexOf(partition);
            tails.put(
                    partition,
                    Tails.read(
                            example.logStarts.getOrDefault(number, 0L),
                            range,
                            example.end(number),
                            offset -> Optional.ofNullable(
                                            example.batches.get(number).ceilingEntry(offset))
                                    .map(Map.Entry::getValue)));
        });
        return tails;
    }

    @Override
    public List<Round> rounds(List<Span> spans) {
        return journal().subList((int) spans.get(0).offset(), (int)
                spans.get(spans.size() - 1).endOffset());
    }
}
