// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.journal.JournalFormat.Entry;
import io.kmirrord.daemon.coordinator.consistent.journal.JournalFormat.Refusal;
import io.kmirrord.daemon.coordinator.consistent.plan.History;
import io.kmirrord.daemon.coordinator.consistent.plan.Links;
import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Span;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.Printable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * An index of a journal, which follows it record by record: its recordings, the links between topics, and its decisions. Each entry is
 * parsed once, and only for bases is more than the position retained. Confined to one thread.
 */
public final class Contents {
    private static final int REASON_CHARS = 2_000;

    /** The size of three offsets in a span. */
    private static final int PARTITION_BYTES = 3 * Long.BYTES;

    private static final int SPAN_BYTES = 500;
    private static final int LINK_BYTES = 200;

    /** A former coordinator and its successor can write at the same time, but not many. */
    private static final int MOST_RECORDINGS = 100;

    final JournalFormat.Reader reader;

    private final long mostBytes;
    private final Links links = new Links();

    /** Oldest first. */
    private final List<Chain> recordings = new ArrayList<>();

    private final Deque<Entry> decisions = new ArrayDeque<>();
    private long decisionBytes;
    private Optional<Refusal> refusal = Optional.empty();
    private long refusalOffset;

    /** The spans of one recording so far. */
    private static final class Chain {
        final List<Span> spans = new ArrayList<>();
        Round newest;

        /** The last span without the rounds after its base. */
        @Nullable
        Span lastBase;

        List<TopicPartition> partitions = List.of();

        /** The entry that continues it; null after a lost one. */
        Round.@Nullable EntryId next;

        Chain(Round first) {
            newest = first;
        }

        Span last() {
            return spans.getLast();
        }
    }

    /** @param mostBytes the memory limit for each of the index, the decisions and incomplete entries; the oldest are dropped */
    Contents(long mostBytes) {
        this.mostBytes = mostBytes;
        reader = new JournalFormat.Reader(mostBytes);
    }

    /** @throws NoAnswerException if a later release wrote the record */
    void take(long offset, byte[] key, byte[] value) {
        reader.take(offset, key, value).ifPresent(entry -> {
            switch (entry.kind()) {
                case DECISION -> takeDecision(entry);
                case REFUSAL -> takeRefusal(entry);
                case BASE, ROUND -> takeRound(entry);
            }
        });
    }

    private void takeDecision(Entry entry) {
        if (reader.parse(entry, Decision.class, EntryRules::check).isPresent()) {
            decisions.add(entry);
            for (decisionBytes += entry.bytes(); decisionBytes > mostBytes; ) {
                decisionBytes -= decisions.remove().bytes();
            }
        }
    }

    /** A {@code Refusal} applies even if its reason cannot be read. */
    private void takeRefusal(Entry entry) {
        refusalOffset = entry.offset();
        refusal = Optional.of(new Refusal(reader.parse(entry, Refusal.class, parsed -> {})
                .map(Refusal::reason)
                .map(reason -> Printable.line(RecordSize.shortened(reason, REASON_CHARS)))
                .orElse("the journal has a damaged refusal")));
    }

    private void takeRound(Entry entry) {
        Chain own = recordings.stream()
                .filter(one ->
                        one.next != null && one.next.writer().equals(entry.id().writer()))
                .findFirst()
                .orElse(null);
        long expected = own == null || own.next == null ? -1 : own.next.number();
        if (entry.id().number() == expected - 1) {
            // The writer has repeated an entry whose acknowledgement was lost.
            return;
        }
        Chain continued = entry.id().number() == expected ? own : null;
        if (own != null) {
            own.next = null;
        }
        if (continued == null && entry.kind() != JournalFormat.Kind.BASE) {
            return;
        }
        reader.parse(
                        entry,
                        Round.class,
                        round -> EntryRules.check(round, continued == null ? List.of() : continued.partitions))
                .ifPresent(round -> add(continued == null ? started(round) : continued, entry, round));
    }

    /**
     * Starts a writer's recording, which includes the one that it continues up to that one's last base. The writer reads the source again
     * from there, and has all that happened since in one round. So the earlier rounds after that base remain a recording of their own:
     * they can have the only recovery point.
     */
    private Chain started(Round round) {
        Round.Base base = Objects.requireNonNull(round.base());
        Round.EntryId follows =
                base.checkpoint() == null ? null : base.checkpoint().follows();
        Chain chain = new Chain(round);
        for (Chain earlier : recordings) {
            if (earlier.last().id().equals(follows)
                    && EntryRules.extend(History.partitions(base.topics()), earlier.partitions)) {
                chain.spans.addAll(earlier.spans.subList(0, earlier.spans.size() - 1));
                chain.spans.add(Objects.requireNonNull(earlier.lastBase));
                chain.partitions = earlier.partitions;
                break;
            }
        }
        if (recordings.size() == MOST_RECORDINGS) {
            // The oldest can hold a recovery point, and the newest is in use.
            recordings.remove(MOST_RECORDINGS / 2);
        }
        recordings.add(chain);
        return chain;
    }

    private void add(Chain chain, Entry entry, Round round) {
        Round.Base base = round.base();
        if (base == null) {
            chain.last().add(round, entry.end(), entry.bytes());
        } else {
            boolean same = !chain.spans.isEmpty() && chain.last().topics().equals(base.topics());
            List<Round.Topic> topics = same ? chain.last().topics() : base.topics();
            Supplier<Span> span = () -> new Span(entry.id(), entry.offset(), entry.end(), entry.bytes(), round, topics);
            chain.spans.add(span.get());
            chain.lastBase = span.get();
            chain.partitions = same ? chain.partitions : History.partitions(base.topics());
            chain.newest = round;
        }
        chain.next = new Round.EntryId(entry.id().writer(), entry.id().number() + 1);
        links.add(round, chain.partitions, entry.offset());
        while (base != null && memoryBytes() > mostBytes && !recordings.isEmpty()) {
            trimRounds(spans().mapToLong(Span::offset).min().orElseThrow() + 1);
        }
    }

    /** Forgets the entries below an offset, and the rest of their spans. */
    void trim(long offset) {
        trimRounds(offset);
        decisions.removeIf(entry -> entry.offset() < offset);
        decisionBytes = decisions.stream().mapToLong(Entry::bytes).sum();
        refusal = refusal.filter(one -> refusalOffset >= offset);
    }

    private void trimRounds(long offset) {
        recordings.forEach(chain -> chain.spans.removeIf(span -> span.offset() < offset));
        recordings.removeIf(chain -> chain.spans.isEmpty());
        links.trim(offset);
    }

    /** Returns the spans of all recordings. */
    public Stream<Span> spans() {
        return recordings.stream().flatMap(chain -> chain.spans.stream()).distinct();
    }

    private long memoryBytes() {
        return (long) LINK_BYTES * links.size()
                + spans().mapToLong(span -> SPAN_BYTES + (long) PARTITION_BYTES * span.partitions())
                        .sum();
    }

    /** Returns the larger of two shares: the rounds' share of {@code journalBytes}, and the index's share of half the memory limit. */
    public double fullness(long journalBytes) {
        return Math.max((double) spans().mapToLong(Span::bytes).sum() / journalBytes, 2.0 * memoryBytes() / mostBytes);
    }

    /** Returns the recordings, by their last base, newest first. */
    public List<Outline> outlines() {
        return recordings.stream()
                .sorted(Comparator.comparingLong(chain -> -chain.last().offset()))
                .map(chain -> new Outline(chain.spans, chain.newest))
                .toList();
    }

    public Links links() {
        return links;
    }

    /** Returns the decisions, oldest first. */
    public List<Decision> decisions() {
        return decisions.stream()
                .flatMap(entry -> reader.parse(entry, Decision.class, parsed -> {}).stream())
                .toList();
    }

    /** Returns the newest {@code Refusal}. */
    Optional<Refusal> refusal() {
        return refusal;
    }

    /** Collects the rounds of consecutive spans from the journal's records. Confined to one thread. */
    static final class Loader {
        private final JournalFormat.Reader reader = new JournalFormat.Reader(Journal.MOST_BYTES_IN_MEMORY);
        private final Deque<Round.EntryId> wanted = new ArrayDeque<>();
        private final List<Round> rounds = new ArrayList<>();
        private final long firstOffset;
        private List<TopicPartition> partitions = List.of();

        Loader(List<Span> spans) {
            firstOffset = spans.get(0).offset();
            for (Span span : spans) {
                for (int round = 0; round < span.rounds(); round++) {
                    wanted.add(new Round.EntryId(span.id().writer(), span.id().number() + round));
                }
            }
        }

        void take(long offset, byte[] key, byte[] value) {
            reader.take(offset, key, value)
                    .filter(entry -> entry.id().equals(wanted.peek()))
                    .flatMap(entry -> reader.parse(entry, Round.class, round -> EntryRules.check(round, partitions)))
                    .ifPresent(round -> {
                        wanted.remove();
                        rounds.add(round);
                        partitions = round.base() == null
                                ? partitions
                                : History.partitions(round.base().topics());
                    });
        }

        List<Round> rounds() {
            if (!wanted.isEmpty()) {
                throw new NoAnswerException("the journal has lost rounds after offset " + firstOffset);
            }
            return rounds;
        }
    }
}
