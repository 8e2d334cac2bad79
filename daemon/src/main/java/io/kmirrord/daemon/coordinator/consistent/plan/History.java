// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Base;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Transaction;
import io.kmirrord.model.view.RecoveryCause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** Consecutive rounds of one recording, numbered from 0. Immutable. */
public final class History {
    /** The round of an event that the history does not contain. */
    static final int NEVER = Integer.MAX_VALUE;

    private final List<Round> rounds;
    private final List<TopicPartition> partitions;
    private final List<Decided> transactions = new ArrayList<>();

    /**
     * A transaction that its coordinator decided to commit.
     *
     * @param prepared the round that read its PrepareCommit record; 0 if that precedes the history
     * @param completed the round that read its CompleteCommit record, or {@link #NEVER}
     * @param completedMs {@link Long#MAX_VALUE} if it is not completed
     */
    record Decided(Transaction transaction, int prepared, int completed, long completedMs) {
        long number() {
            return transaction.number();
        }

        long preparedMs() {
            return transaction.atMs();
        }
    }

    /** @param rounds of which the first has a base */
    public History(List<Round> rounds) {
        this.rounds = List.copyOf(rounds);
        partitions = partitions(base(0).topics());
        Map<Long, Integer> pending = new HashMap<>();
        for (int round = 0; round < rounds.size(); round++) {
            for (Transaction one :
                    round == 0 ? base(0).pending() : rounds.get(round).prepared()) {
                pending.put(one.number(), transactions.size());
                transactions.add(new Decided(one, round, NEVER, Long.MAX_VALUE));
            }
            for (Round.Completion completion : rounds.get(round).completed()) {
                Integer at = pending.remove(completion.number());
                if (at != null) {
                    Decided open = transactions.get(at);
                    transactions.set(at, new Decided(open.transaction(), open.prepared(), round, completion.atMs()));
                }
            }
        }
    }

    /** Returns the partitions of topics in the order of their numbers in a journal. */
    public static List<TopicPartition> partitions(List<Round.Topic> topics) {
        Map<String, Integer> counts = new HashMap<>();
        List<TopicPartition> partitions = new ArrayList<>();
        for (Round.Topic topic : topics) {
            int count = counts.merge(topic.name(), topic.partitions(), Integer::sum);
            for (int number = count - topic.partitions(); number < count; number++) {
                partitions.add(new TopicPartition(topic.name(), number));
            }
        }
        return Collections.unmodifiableList(partitions);
    }

    /**
     * Returns the history of some partitions. A round with an unknown end among them is joined with the next one, which is the
     * round that a recording of only these partitions would have written after a retry.
     *
     * @param topics those of the newest base, and any that were added since
     * @return empty if no base has the ends of all these partitions
     */
    static Optional<History> of(List<Round> rounds, List<Round.Topic> topics, Collection<Integer> partitions) {
        int count = topics.stream().mapToInt(Round.Topic::partitions).sum();
        List<Round> known = new ArrayList<>();
        List<Transaction> prepared = new ArrayList<>();
        List<Round.Completion> completed = new ArrayList<>();
        List<Round.Commit> commits = new ArrayList<>();
        for (Round round : rounds) {
            prepared.addAll(round.prepared());
            completed.addAll(round.completed());
            commits.addAll(round.commits());
            List<Long> ends = padded(round.ends(), count);
            Base base = round.base();
            if ((base == null && known.isEmpty())
                    || partitions.stream().anyMatch(one -> ends.get(one) == Round.UNKNOWN)) {
                continue;
            }
            Round joined =
                    new Round(round.atMs(), padded(round.floors(), count), prepared, completed, commits, ends, null);
            known.add(
                    base == null
                            ? joined
                            : joined.with(new Base(
                                    topics,
                                    padded(base.starts(), count),
                                    base.pending(),
                                    base.offsets(),
                                    base.localGroups())));
            prepared.clear();
            completed.clear();
            commits.clear();
        }
        return known.isEmpty() ? Optional.empty() : Optional.of(new History(known));
    }

    private static List<Long> padded(List<Long> offsets, int count) {
        return offsets.size() == count
                ? offsets
                : Stream.concat(offsets.stream(), Collections.nCopies(count - offsets.size(), 0L).stream())
                        .toList();
    }

    /** Returns the rounds up to this one, as if the recording had ended there. */
    History until(int round) {
        return round == last() ? this : new History(rounds.subList(0, round + 1));
    }

    public List<TopicPartition> partitions() {
        return partitions;
    }

    public int last() {
        return rounds.size() - 1;
    }

    public Round round(int number) {
        return rounds.get(number);
    }

    /** Returns the newest base up to a round. */
    public Base base(int round) {
        int number = round;
        while (number > 0 && rounds.get(number).base() == null) {
            number--;
        }
        return Objects.requireNonNull(rounds.get(number).base(), "the first round has no base");
    }

    /** Returns the transactions in the order in which they were read, which for each producer is their real order. */
    List<Decided> transactions() {
        return transactions;
    }

    /** Returns the source's end offset in a round; 0 before the history. */
    long end(int round, int partition) {
        return round < 0 ? 0 : rounds.get(round).ends().get(partition);
    }

    /** Returns the newest round up to which a log with this end has everything; -1 if there is none. */
    int replicated(int partition, long end) {
        int round = 0;
        while (round <= last() && end(round, partition) <= end) {
            round++;
        }
        return round - 1;
    }

    /**
     * Returns the newest round that is replicated in all these partitions; 1 or more.
     *
     * @param ends of the destination, by partition
     * @throws NoRecoveryPoint naming the slowest partition
     */
    public int replicated(Map<Integer, Long> ends) throws NoRecoveryPoint {
        if (last() == 0) {
            throw new NoRecoveryPoint(RecoveryCause.NOT_RECORDED, "the journal has only just started");
        }
        int oldest = last();
        for (Map.Entry<Integer, Long> end : ends.entrySet()) {
            oldest = Math.min(oldest, replicated(end.getKey(), end.getValue()));
            if (oldest < 1) {
                throw new NoRecoveryPoint(
                        RecoveryCause.LAG,
                        "partition " + partitions.get(end.getKey()) + " ends at offset "
                                + end.getValue()
                                + " on the destination, and the oldest recovery point in the journal needs offset "
                                + Math.max(end(0, end.getKey()), end(1, end.getKey())));
            }
        }
        return oldest;
    }

    /** Returns the newest time by the source's clock that the rounds up to this one have seen; 0 if there is none. */
    long sourceMs(int round) {
        return transactions.stream()
                .filter(one -> one.prepared() <= round)
                .mapToLong(one -> one.completed() <= round ? one.completedMs() : one.preparedMs())
                .max()
                .orElse(0);
    }
}
