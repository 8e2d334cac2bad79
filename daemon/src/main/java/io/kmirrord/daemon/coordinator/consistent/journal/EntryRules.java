// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.statemachine.Rewind;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Rejects journal entries that no daemon writes, with an {@link IllegalArgumentException} that names the value: any principal
 * with WRITE on the topic can add them. The rules prove that an entry is well formed, not that it is true. Pure.
 */
final class EntryRules {
    /** The longest string of Kafka's protocol. */
    static final int MOST_CHARS = Short.MAX_VALUE;

    private static final int MOST_PARTITIONS = 1_000_000;
    /** Low enough that differences and sums of a few do not overflow. */
    private static final long MOST_LONG = 1L << 61;

    private static final int MOST_LINES = 100;
    private static final int MOST_LINE_CHARS = 5_000;

    private EntryRules() {}

    /** @param before the partitions of the previous base of its recording; none if it starts one */
    static void check(Round round, List<TopicPartition> before) {
        Round.Base base = round.base();
        require(base != null || !before.isEmpty(), "it has no base");
        int partitions = round.ends().size();
        long declared = base == null ? before.size() : 0;
        for (Round.Topic topic : base == null ? List.<Round.Topic>of() : base.topics()) {
            topic(topic.name());
            require(topic.id() != null, "a topic has no id");
            within("number of partitions", topic.partitions(), 1, MOST_PARTITIONS);
            declared += topic.partitions();
        }
        within("number of end offsets", partitions, Math.max(1, declared), Math.min(declared, MOST_PARTITIONS));
        round.ends().forEach(end -> within("end offset", end, Round.UNKNOWN, MOST_LONG));
        positions(round.floors(), partitions);
        time(round.atMs());
        round.prepared().forEach(one -> check(one, partitions));
        round.completed().forEach(one -> time(one.atMs()));
        round.commits().forEach(commit -> check(commit, partitions));
        if (base != null) {
            require(extend(History.partitions(base.topics()), before), "its topics differ from those of its recording");
            positions(base.starts(), partitions);
            base.pending().forEach(one -> check(one, partitions));
            base.offsets().forEach(offset -> check(offset, partitions));
            base.localGroups().forEach(EntryRules::text);
            Optional.ofNullable(base.absent())
                    .ifPresent(absent -> absent.keySet().forEach(EntryRules::topic));
            Optional.ofNullable(base.checkpoint()).ifPresent(checkpoint -> check(checkpoint, partitions));
        }
    }

    /** Returns whether partitions keep the numbers that they had before. */
    static boolean extend(List<TopicPartition> partitions, List<TopicPartition> before) {
        return partitions.size() >= before.size()
                && partitions.subList(0, before.size()).equals(before);
    }

    private static void check(Round.Checkpoint checkpoint, int partitions) {
        text(checkpoint.selection());
        text(checkpoint.series());
        positions(checkpoint.transactionLogs(), checkpoint.transactionLogs().size());
        positions(checkpoint.offsetLogs(), checkpoint.offsetLogs().size());
        within("transaction number", checkpoint.nextTransaction(), 0, MOST_LONG);
        checkpoint.open().forEach(commit -> check(commit, partitions));
    }

    private static void check(Round.Commit commit, int partitions) {
        within("partition of the offsets log", commit.offsetLog(), 0, MOST_PARTITIONS);
        time(commit.atMs());
        commit.offsets().forEach(offset -> check(offset, partitions));
        commit.outside().forEach(EntryRules::text);
    }

    private static void check(Round.Transaction one, int partitions) {
        text(one.id());
        text(one.label());
        time(one.atMs());
        one.partitions().forEach(number -> within("partition", number, 0, partitions - 1L));
        one.offsetLogs().forEach(number -> within("partition of the offsets log", number, 0, MOST_PARTITIONS));
        one.outside().forEach(EntryRules::text);
    }

    private static void check(Round.Offset offset, int partitions) {
        text(offset.group());
        text(offset.metadata());
        within("partition", offset.partition(), 0, partitions - 1L);
        within("group offset", offset.offset(), Round.Offset.DELETED, Long.MAX_VALUE);
    }

    /** A decision may only set offsets within the logs that it leaves. */
    static void check(Decision decision) {
        decision.topics().forEach((name, topic) -> {
            topic(name);
            require(topic.rewind() != null && !topic.rewind().open(), "a topic would open without its group offsets");
            topic.rewind().partitions().forEach((number, target) -> {
                within("partition", number, 0, MOST_PARTITIONS);
                within("end offset", target.end(), 0, MOST_LONG);
                within("leader epoch", target.lastEpoch(), -1, Integer.MAX_VALUE);
                target.commits().forEach(producerId -> within("producer id", producerId, 0, Long.MAX_VALUE));
            });
        });
        for (Decision.Offset offset : decision.offsets()) {
            text(offset.group());
            text(offset.metadata());
            topic(offset.topic());
            Decision.Topic topic = decision.topics().get(offset.topic());
            Rewind.Target target =
                    topic == null ? null : topic.rewind().partitions().get(offset.partition());
            if (target == null) {
                throw new IllegalArgumentException("it has a group offset in " + offset.topic() + "-"
                        + offset.partition() + ", which it does not fail over");
            }
            within("group offset", offset.offset(), 0, target.end());
        }
        for (Decision.Offset ceiling : decision.ceilings()) {
            text(ceiling.group());
            text(ceiling.metadata());
            topic(ceiling.topic());
            within("partition", ceiling.partition(), 0, MOST_PARTITIONS);
            within("group offset", ceiling.offset(), 0, MOST_LONG);
        }
        require(
                decision.operation() == null || decision.operation().matches("[\\w.-]{1,200}"),
                "its operation id is malformed");
        decision.parts().forEach(part -> part.groups().forEach(EntryRules::text));
        Stream.concat(decision.groups().stream(), decision.localGroups().stream())
                .forEach(EntryRules::text);
        require(decision.point() != null, "it has no recovery point");
        check(decision.point());
    }

    private static void check(RecoveryPoint point) {
        time(point.atMs());
        LongStream.of(
                        point.extraLossMs(),
                        point.undoneTransactions(),
                        point.truncatedPartitions(),
                        point.truncatedOffsets(),
                        point.tornTransactions(),
                        point.changedOffsets())
                .forEach(figure -> within("figure", figure, 0, Long.MAX_VALUE));
        for (List<String> lines : List.of(point.torn(), point.notCovered())) {
            within("number of names", lines.size(), 0, MOST_LINES);
            for (String line : lines) {
                within("length of a name", line.length(), 0, MOST_LINE_CHARS);
                require(Printable.line(line).equals(line), "a name has control characters");
            }
        }
    }

    private static void positions(List<Long> offsets, int partitions) {
        within("number of offsets", offsets.size(), partitions, partitions);
        offsets.forEach(offset -> within("offset", offset, 0, MOST_LONG));
    }

    private static void time(long ms) {
        within("timestamp", ms, -1, MOST_LONG);
    }

    private static void topic(@Nullable String name) {
        require(name != null && Names.isTopic(name), "a topic name is invalid");
    }

    private static void text(@Nullable String text) {
        within("length of a name", text == null ? -1 : text.length(), 0, MOST_CHARS);
    }

    private static void within(String what, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " " + value + "; accepted: " + least + " to " + most);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
