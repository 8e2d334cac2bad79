// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import io.kmirrord.protocol.BrokerConnection;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchTiming;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.LeaderHint;
import io.kmirrord.protocol.ParallelFetches;
import io.kmirrord.protocol.net.Futures;
import io.netty.buffer.ByteBuf;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Translates the positions of fetches; the records are not touched. A fetch needs the topic id from a metadata response, so
 * its topic always has both names. Immutable.
 */
record PrefixedFetches(Renaming<TopicPartition> partitions) {
    FetchSession of(FetchSession session) {
        return new FetchSession() {
            @Override
            public CompletableFuture<FetchResult> fetch(
                    Collection<FetchPosition> changed, Collection<TopicIdPartition> removed) {
                return local(session.fetch(
                        changed.stream()
                                .map(position -> renamed(position, partitions.toSource()))
                                .toList(),
                        removed.stream()
                                .map(partition -> renamed(partition, partitions.toSource()))
                                .toList()));
            }

            @Override
            public void options(FetchOptions next) {
                session.options(next);
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    ParallelFetches of(ParallelFetches fetches) {
        return new ParallelFetches() {
            @Override
            public Optional<CompletableFuture<FetchResult>> fetch(FetchPosition position) {
                return fetches.fetch(renamed(position, partitions.toSource())).map(PrefixedFetches.this::local);
            }

            @Override
            public void close() {
                fetches.close();
            }
        };
    }

    private CompletableFuture<FetchResult> local(CompletableFuture<FetchResult> response) {
        CompletableFuture<FetchResult> local = new CompletableFuture<>();
        Futures.onDone(
                response,
                result -> {
                    // A caller that timed out or cancelled never sees the result, whose buffer would leak.
                    if (!local.complete(local(result))) {
                        result.close();
                    }
                },
                local::completeExceptionally);
        return local;
    }

    private FetchResult local(FetchResult result) {
        return new Result(
                result,
                result.partitions().stream()
                        .<FetchedPartition>map(
                                fetched -> new Partition(fetched, renamed(fetched.position(), partitions.toLocal())))
                        .toList());
    }

    private static FetchPosition renamed(
            FetchPosition position, Function<TopicPartition, Optional<TopicPartition>> rename) {
        return new FetchPosition(
                renamed(position.partition(), rename),
                position.fetchOffset(),
                position.currentLeaderEpoch(),
                position.lastFetchedEpoch(),
                position.maxBytes());
    }

    private static TopicIdPartition renamed(
            TopicIdPartition partition, Function<TopicPartition, Optional<TopicPartition>> rename) {
        return new TopicIdPartition(
                partition.topicId(),
                rename.apply(partition.topicPartition())
                        .orElseThrow(
                                () -> new IllegalArgumentException(partition + " lacks the mirror's topic prefix")));
    }

    private record Result(FetchResult source, List<FetchedPartition> partitions) implements FetchResult {
        @Override
        public boolean throttled() {
            return source.throttled();
        }

        @Override
        public int sizeInBytes() {
            return source.sizeInBytes();
        }

        @Override
        public BrokerConnection connection() {
            return source.connection();
        }

        @Override
        public FetchTiming timing() {
            return source.timing();
        }

        @Override
        public void close() {
            source.close();
        }
    }

    private record Partition(FetchedPartition source, FetchPosition position) implements FetchedPartition {
        @Override
        public Errors error() {
            return source.error();
        }

        @Override
        public long highWatermark() {
            return source.highWatermark();
        }

        @Override
        public long logStartOffset() {
            return source.logStartOffset();
        }

        @Override
        public @Nullable EpochEnd divergingEpoch() {
            return source.divergingEpoch();
        }

        @Override
        public @Nullable LeaderHint leaderHint() {
            return source.leaderHint();
        }

        @Override
        public ByteBuf records() {
            return source.records();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
