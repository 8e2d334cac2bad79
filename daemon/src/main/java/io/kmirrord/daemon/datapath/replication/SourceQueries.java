// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.source.PartitionFailures;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.EpochQuery;
import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out replication's lookups on the source, one step at a time, so that a partition {@linkplain CopyRunner#await awaits} at most
 * one. Confined to the shard's queue.
 */
final class SourceQueries {
    private final EventQueue queue;
    private final CopySettings settings;

    SourceQueries(EventQueue queue, CopySettings settings) {
        this.queue = queue;
        this.settings = settings;
    }

    void checkTail(CopyRunner runner, CopyEffect.CheckTail check) {
        TopicPartition partition = MirrorCopies.name(runner);
        EpochQuery query = new EpochQuery(check.sourceLeaderEpoch(), check.epoch());
        runner.await(queue, settings.source().endOffsetsForEpoch(Map.of(partition, query)), (ends, problem) -> {
            EpochEnd end = ends == null ? null : ends.get(partition);
            if (end == null || end.error() != Errors.NONE) {
                runner.handle(failed(check.attempt(), "end of epoch", end == null ? null : end.error(), problem));
            } else {
                compareBatches(
                        runner,
                        check,
                        new CopyEvent.TailChecked(check.attempt(), end.leaderEpoch(), end.endOffset(), Tail.ABSENT));
            }
        });
    }

    private void compareBatches(CopyRunner runner, CopyEffect.CheckTail check, CopyEvent.TailChecked epochs) {
        long attempt = check.attempt();
        if (epochs.endOffset() < check.logEnd() || runner.isOutdated()) {
            runner.handle(epochs);
        } else if (epochs.epoch() == check.epoch()) {
            lastBatch(
                    runner,
                    last -> ifAllowed(
                            runner,
                            check,
                            last,
                            new CopyEvent.TailChecked(
                                    attempt, epochs.epoch(), epochs.endOffset(), last.tail(), last.commonEnd())));
        } else {
            compare(
                    runner,
                    settings.compactedEpochs().above(runner.target(), epochs.epoch(), epochs.endOffset()),
                    compacted -> {
                        if (compacted) {
                            compareCompacted(runner, check, epochs);
                        } else {
                            runner.handle(epochs);
                        }
                    });
        }
    }

    private void compareCompacted(CopyRunner runner, CopyEffect.CheckTail check, CopyEvent.TailChecked epochs) {
        lastBatch(
                runner,
                last -> last.tail() == Tail.DIFFERENT
                        ? epochs
                        : ifAllowed(runner, check, last, new CopyEvent.TailCompacted(check.attempt(), epochs.epoch())));
    }

    private void lastBatch(CopyRunner runner, Function<LastBatch, CopyEvent> outcome) {
        compare(runner, settings.tails().apply(runner.target()), last -> {
            runner.last(last.ours());
            runner.handle(outcome.apply(last));
        });
    }

    private <T> void compare(CopyRunner runner, CompletableFuture<T> comparison, Consumer<T> then) {
        runner.await(queue, comparison, (result, problem) -> {
            if (result != null) {
                then.accept(result);
            } else {
                String why = problem == null ? "no response" : Problems.text(problem);
                runner.handle(new CopyEvent.SourceFailed(runner.attempt(), code(problem), "last batch: " + why));
            }
        });
    }

    private CopyEvent ifAllowed(
            CopyRunner runner, CopyEffect.CheckTail check, LastBatch last, CopyEvent.Outcome outcome) {
        CopyRunner.Target target = runner.target();
        boolean compacted = settings.compacted().test(target.topic());
        return target.continuity().allows(check.logEnd(), last.commonEnd(), compacted)
                ? outcome
                : new CopyEvent.TailUncompared(outcome.attempt(), outcome);
    }

    void listOffsets(CopyRunner runner, CopyEffect.ListOffsets list) {
        list(
                runner,
                list,
                OffsetSpec.earliest(),
                earliest -> list(
                        runner,
                        list,
                        OffsetSpec.latest(),
                        latest -> runner.handle(offsets(list.attempt(), earliest, latest))));
    }

    private void list(CopyRunner runner, CopyEffect.ListOffsets list, OffsetSpec spec, LongConsumer then) {
        TopicPartition partition = MirrorCopies.name(runner);
        Map<TopicPartition, OffsetSpec> query = Map.of(partition, spec.fencedBy(list.sourceLeaderEpoch()));
        runner.await(queue, settings.source().listOffsets(query), (offsets, problem) -> {
            ListedOffset listed = offsets == null ? null : offsets.get(partition);
            if (listed == null || listed.error() != Errors.NONE) {
                runner.handle(failed(list.attempt(), "offsets", listed == null ? null : listed.error(), problem));
            } else {
                then.accept(listed.offset());
            }
        });
    }

    private static CopyEvent offsets(long attempt, long earliest, long latest) {
        return BatchRange.isOffset(earliest) && BatchRange.isOffset(latest)
                ? new CopyEvent.OffsetsListed(attempt, earliest, latest)
                : failed(
                        attempt,
                        "offsets: the log holds [" + earliest + ".." + latest + ")",
                        Errors.CORRUPT_MESSAGE,
                        null);
    }

    private static CopyEvent failed(long attempt, String what, @Nullable Errors error, @Nullable Throwable problem) {
        if (error != null) {
            return new CopyEvent.SourceFailed(attempt, error, what + ": " + error);
        }
        return new CopyEvent.SourceFailed(
                attempt,
                code(problem),
                what + ": " + (problem == null ? "no response for the partition" : problem.getMessage()));
    }

    private static Errors code(@Nullable Throwable problem) {
        return problem instanceof WireException wire ? PartitionFailures.code(wire) : Errors.NONE;
    }
}
