// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.settings.TopicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** One search in a modelled journal and destination. The offset of a round is its index. */
record ModelSearch(ModelSource source, List<Round> journal, List<ModelReplica> replicas) implements Logs {

    /** Returns the outline of a journal, and adds its links. */
    static Outline outline(List<Round> journal, List<Round.Topic> topics, Links links) {
        List<Span> spans = new ArrayList<>();
        List<TopicPartition> partitions = History.partitions(topics);
        Round newest = journal.get(0);
        for (int at = 0; at < journal.size(); at++) {
            Round round = journal.get(at);
            links.add(round, partitions, at);
            if (round.base() == null) {
                spans.get(spans.size() - 1).add(round, at + 1, 1);
            } else {
                spans.add(new Span(new Round.EntryId("model", at), at, at + 1, 1, round, topics));
                newest = round;
            }
        }
        return new Outline(spans, newest);
    }

    List<Verdict> find(List<String> topics) {
        Links links = new Links();
        Outline outline = outline(journal, source.topics, links);
        PointSearch.Rules rules = new PointSearch.Rules(
                group -> true,
                ModelSource.ORDER,
                Scenario.WINDOW_MS,
                journal.get(journal.size() - 1).atMs(),
                (long) source.time.now(),
                () -> false);
        return new PointSearch(outline, source.topics, links, this, rules)
                .find(links.sets(topics, TopicNames.SAME, rules.order()));
    }

    private ModelReplica replica(TopicPartition partition) {
        return replicas.get(History.partitions(source.topics).indexOf(partition));
    }

    @Override
    public long end(TopicPartition partition) {
        return replica(partition).end;
    }

    @Override
    public long limit(TopicPartition partition) {
        return replica(partition).limit;
    }

    @Override
    public Deletion deletion(TopicPartition partition, long logStart) {
        return Deletion.UNREPLICATED;
    }

    @Override
    public Map<TopicPartition, Tail> tails(Map<TopicPartition, Tail.Range> ranges) {
        return ranges.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, range -> replica(range.getKey()).tail(range.getValue())));
    }

    @Override
    public List<Round> rounds(List<Span> spans) {
        return journal.subList(
                (int) spans.get(0).offset(), (int) spans.get(spans.size() - 1).endOffset());
    }
}
