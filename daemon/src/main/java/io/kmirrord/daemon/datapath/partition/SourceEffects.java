// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.datapath.replication.BatchRange;
import io.kmirrord.daemon.datapath.replication.Blockers;
import io.kmirrord.daemon.datapath.replication.LastBatch;
import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Effects that query the source; some also read the local log. Thread-safe. */
final class SourceEffects {
    private static final Logger LOG = LoggerFactory.getLogger(SourceEffects.class);

    private final BridgeEffects local;
    private final Function<String, CompletableFuture<MirrorSource>> sources;

    /** @param sources of mirrors by their names; thread-safe */
    SourceEffects(BridgeEffects local, Function<String, CompletableFuture<MirrorSource>> sources) {
        this.local = local;
        this.sources = sources;
    }

    /** Returns effects whose requests to the source end with a cancellation. */
    SourceEffects until(Cancellation cancellation) {
        return new SourceEffects(
                local, mirror -> sources.apply(mirror).thenApply(source -> source.until(cancellation)));
    }

    /** Runs a read whose requests to the source end when its result is cancelled. */
    <T> CompletableFuture<T> cancellable(Function<SourceEffects, CompletableFuture<T>> read) {
        Cancellation cancellation = new Cancellation();
        CompletableFuture<T> result = read.apply(until(cancellation));
        Futures.onEnd(result, cancellation::cancel);
        return result;
    }

    /** Fails if this host has no source for the mirror, or may not replicate the topic from it. Sends no request. */
    CompletableFuture<Void> requireAllowed(MirrorPartition partition) {
        return source(partition).thenAccept(source -> {
            Failure blocked = source.blocked(partition.topic());
            if (blocked != null) {
                throw new CompletionException(new EffectFailure(blocked.code(), blocked.detail()));
            }
        });
    }

    CompletableFuture<Event> position(MirrorPartition partition, Effect.ReadSourcePosition effect) {
        return source(partition)
                .thenCompose(source -> source.topicUnlessDeleted(partition).thenCompose(topic -> {
                    SourceTopic.Partition atSource = partition(topic, partition);
                    return source.position(partition)
                            .thenCombine(
                                    range(source, name(partition), atSource.epoch()),
                                    (position, range) -> new Event.PositionRead(
                                            effect.id(),
                                            position,
                                            source.clusterId(),
                                            atSource.epoch(),
                                            range.start(),
                                            range.end()));
                }));
    }

    /** Log start and high watermark. */
    private record Range(long start, long end) {}

    private static CompletableFuture<Range> range(MirrorSource source, TopicPartition name, int epoch) {
        return earliest(source, name, epoch)
                .thenCombine(listed(source, name, OffsetSpec.latest().fencedBy(epoch), "high watermark"), Range::new);
    }

    /**
     * Returns the source's partition, which has a leader.
     *
     * @throws CompletionException of an {@link EffectFailure}
     */
    static SourceTopic.Partition partition(SourceTopic topic, MirrorPartition partition) {
        SourceTopic.Partition atSource = topic.partitions().get(partition.id().partition());
        if (atSource == null) {
            Failure missing = Blockers.missingPartition(topic);
            throw new CompletionException(new EffectFailure(missing.code(), missing.detail()));
        }
        if (atSource.leaderId() < 0) {
            throw new CompletionException(new EffectFailure(
                    FailureCode.SOURCE_UNREACHABLE, "the source has no leader for " + name(partition)));
        }
        return atSource;
    }

    private static CompletableFuture<Long> earliest(MirrorSource source, TopicPartition name, int epoch) {
        return listed(source, name, OffsetSpec.earliest().fencedBy(epoch), "log start");
    }

    private static CompletableFuture<Long> listed(
            MirrorSource source, TopicPartition name, OffsetSpec which, String what) {
        return source.listOffsets(name, which).thenApply(answers -> {
            ListedOffset listed = answers.get(name);
            check(listed == null ? Errors.UNKNOWN_SERVER_ERROR : listed.error(), what + " of " + name);
            if (listed != null && !BatchRange.isOffset(listed.offset())) {
                throw new CompletionException(new EffectFailure(
                        FailureCode.CORRUPT_DATA,
                        "the source reports " + listed.offset() + " as the " + what + " of " + name
                                + "; accepted: 0 to " + BatchRange.MOST_OFFSET));
            }
            return listed == null ? -1 : listed.offset();
        });
    }

    private static void check(Errors error, String what) {
        if (error != Errors.NONE) {
            throw new CompletionException(refused(error, "cannot get the " + what + ": " + error));
        }
    }

    /**
     * Maps an error about a topic whose id was just confirmed. A broker that does not know the id yet is no evidence that the topic was
     * recreated.
     */
    static EffectFailure refused(Errors error, String text) {
        FailureCode code = PartitionFailures.ofSource(error);
        return new EffectFailure(
                code == FailureCode.SOURCE_TOPIC_RECREATED ? FailureCode.SOURCE_UNREACHABLE : code,
                PartitionFailures.advised(error, text));
    }

    /** Id of the source's cluster as far as it is known; never fails, and does not wait for the source. */
    CompletableFuture<Optional<String>> clusterId(MirrorPartition partition) {
        return source(partition)
                .handle((source, problem) ->
                        source == null || source.clusterId().isEmpty()
                                ? Optional.empty()
                                : Optional.of(source.clusterId()));
    }

    CompletableFuture<MirrorSource> source(MirrorPartition partition) {
        return sources.apply(partition.id().mirror());
    }

    CompletableFuture<Event> epochEnd(MirrorPartition partition, Effect.AskSourceEpoch effect) {
        return source(partition)
                .thenCompose(source ->
                        source.topic(partition).thenCompose(topic -> epochEnd(source, topic, partition, effect)));
    }

    private CompletableFuture<Event> epochEnd(
            MirrorSource source, SourceTopic topic, MirrorPartition partition, Effect.AskSourceEpoch effect) {
        TopicPartition name = name(partition);
        EpochQuery query = new EpochQuery(partition(topic, partition).epoch(), effect.epoch());
        return source.endOffsetForEpoch(name, query).thenCompose(answers -> {
            EpochEnd end = answers.get(name);
            check(end == null ? Errors.UNKNOWN_SERVER_ERROR : end.error(), "end of epoch " + effect.epoch());
            int epoch = end == null ? -1 : end.leaderEpoch();
            long endOffset = end == null ? -1 : end.endOffset();
            CompletableFuture<Boolean> compacted = epoch >= 0 && epoch < effect.epoch()
                    ? isCompacted(partition, epoch, endOffset)
                    : CompletableFuture.completedFuture(false);
            return compacted.thenApply(gone -> new Event.EpochAnswered(effect.id(), epoch, endOffset, gone));
        });
    }

    /** See {@link io.kmirrord.daemon.datapath.replication.CopySettings.CompactedEpochs}. */
    CompletableFuture<Boolean> isCompacted(MirrorPartition partition, int epoch, long endOffset) {
        return local.describe(partition.bridgeId()).thenCompose(log -> {
            long from = log.epochs().stream()
                    .filter(entry -> entry.epoch() > epoch)
                    .mapToLong(Response.EpochEntry::startOffset)
                    .findFirst()
                    .orElse(endOffset);
            return comparison(partition)
                    .thenCompose(logs -> logs.isCompacted(log.logStartOffset(), from, endOffset))
                    .thenApply(compacted -> {
                        if (compacted) {
                            LOG.warn(
                                    "{}: the source has compacted away offsets {} to {} and their leader epochs, so they cannot be"
                                            + " compared. If it also had an unclean leader election or a restore, the destination"
                                            + " may keep keys that the source lost; see docs/runbooks/troubleshooting.md",
                                    partition,
                                    from,
                                    endOffset - 1);
                        }
                        return compacted;
                    });
        });
    }

    /**
     * Returns the leader epoch that follows a truncation: that of the first source batch at that offset, or else the source's leader epoch.
     */
    CompletableFuture<Integer> nextEpoch(MirrorPartition partition, long offset) {
        return source(partition)
                .thenCompose(source -> source.topic(partition).thenCompose(topic -> {
                    SourceTopic.Partition atSource = partition(topic, partition);
                    return earliest(source, name(partition), atSource.epoch())
                            .thenCompose(start -> source.batchAt(partition, topic, Math.max(offset, start)))
                            .thenApply(
                                    batch -> batch.map(BatchHeader::leaderEpoch).orElse(atSource.epoch()));
                }));
    }

    CompletableFuture<Event> compareTail(MirrorPartition partition, Effect.CompareTail effect) {
        return compareBelow(partition, effect.end())
                .thenApply(last -> new Event.TailCompared(effect.id(), last.tail(), last.commonEnd()));
    }

    /**
     * Compares the end of the local log with a source whose leader epochs reach it. A new leader withholds batches above its high
     * watermark, so this fails until that has reached the local log end: a withheld batch must not be mistaken for a deleted one.
     */
    CompletableFuture<LastBatch> lastBatch(MirrorPartition partition) {
        return compareBelow(partition, Effect.CompareTail.LOG_END).thenCompose(last -> {
            BatchHeader ours = last.ours();
            return ours == null || last.tail() == Tail.DIFFERENT || last.commonEnd() == ours.nextOffset()
                    ? CompletableFuture.completedFuture(last)
                    : requireReadable(partition, ours.nextOffset())
                            .thenCompose(readable -> compareBelow(partition, Effect.CompareTail.LOG_END));
        });
    }

    private CompletableFuture<Void> requireReadable(MirrorPartition partition, long end) {
        return source(partition)
                .thenCompose(source -> source.topic(partition)
                        .thenCompose(topic -> range(
                                source,
                                name(partition),
                                partition(topic, partition).epoch())))
                .thenAccept(range -> {
                    if (range.end() < end) {
                        throw new CompletionException(new EffectFailure(
                                FailureCode.SOURCE_UNREACHABLE,
                                "the source's high watermark " + range.end()
                                        + " is below the destination's log end offset " + end));
                    }
                });
    }

    /**
     * Confirms that the source topic is the one that was replicated: positions are requested by name, and a recreated topic looks
     * like one that lost its data. If the destination topic does not have the source's topic id, a common batch decides.
     */
    CompletableFuture<Void> confirmTopic(MirrorPartition partition) {
        return source(partition)
                .thenCompose(source -> source.topic(partition))
                .thenCompose(topic -> topic.kafkaId()
                                && topic.id().equals(partition.id().topicId())
                        ? CompletableFuture.completedFuture(null)
                        : compareBelow(partition, Effect.CompareTail.LOG_END).thenAccept(SourceEffects::requireCommon));
    }

    private static void requireCommon(LastBatch last) {
        if (last.tail() == Tail.DIFFERENT && last.commonEnd() < 0) {
            throw new CompletionException(new EffectFailure(
                    FailureCode.SOURCE_TOPIC_RECREATED,
                    "the logs have no batch in common, and the topic had no topic id when replication started: the source"
                            + " topic was deleted and recreated"));
        }
    }

    private CompletableFuture<LastBatch> compareBelow(MirrorPartition partition, long offset) {
        return local.describeLight(partition.bridgeId()).thenCompose(log -> {
            long end = Math.min(offset, log.logEndOffset());
            return end <= log.logStartOffset()
                    ? CompletableFuture.completedFuture(new LastBatch(Tail.ABSENT, null, -1))
                    : comparison(partition).thenCompose(logs -> logs.between(log.logStartOffset(), end));
        });
    }

    private CompletableFuture<LogComparison> comparison(MirrorPartition partition) {
        return source(partition)
                .thenCompose(source -> source.topic(partition)
                        .thenApply(topic -> new LogComparison(
                                offset -> local.headerAt(partition, offset),
                                offset -> source.batchAt(partition, topic, offset),
                                () -> earliest(
                                        source,
                                        name(partition),
                                        partition(topic, partition).epoch()),
                                () -> StopBatch.read(source, partition))));
    }

    /** Returns the offset after the last local batch that is equal on the source; -1 if there is none. */
    CompletableFuture<Long> commonEnd(MirrorPartition partition) {
        return compareBelow(partition, Effect.CompareTail.LOG_END).thenApply(LastBatch::commonEnd);
    }

    static TopicPartition name(MirrorPartition partition) {
        return new TopicPartition(partition.topic(), partition.id().partition());
    }

    /** Fetches beyond the log end, which authenticates with the partition's leader and transfers no records. */
    CompletableFuture<?> confirmAccess(MirrorPartition partition) {
        return source(partition)
                .thenCompose(source ->
                        source.topic(partition).thenCompose(topic -> source.batchAt(partition, topic, Long.MAX_VALUE)));
    }
}
