// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.net.Call;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.AddOffsetsToTxnResponse;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.EndTxnResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetTransactionsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final ThreeBrokers brokers = new ThreeBrokers();
    private final OffsetTransactions transactions = new OffsetTransactions(brokers, "id");

    /** Counts requests. Broker 0 coordinates the transaction. */
    private static final class ThreeBrokers implements Brokers {
        final Map<ApiKeys, Integer> requests = new HashMap<>();
        final Map<String, Errors> rejected = new HashMap<>();
        final Set<String> pending = new HashSet<>();
        final Set<String> committed = new HashSet<>();
        int roundTrips;
        int backOffs;
        int misrouted;
        /** Moves every group to another coordinator. */
        int shift;

        Runnable beforeAdd = () -> {};
        Errors addError = Errors.NONE;
        boolean completing;
        int maxBatchBytes = 1 << 20;
        Errors tooLarge = Errors.UNKNOWN_SERVER_ERROR;

        final Set<String> offsets = new HashSet<>();
        Predicate<AbstractRequest> lost = request -> false;

        private int coordinator(String group) {
            return Math.floorMod(group.hashCode() + shift, 3);
        }

        @Override
        public Node any() {
            return new Node(0, "localhost", 1);
        }

        @Override
        public Map<String, AbstractResponse> exchange(Map<String, Call> calls, int connections) {
            roundTrips++;
            Map<String, AbstractResponse> responses = new HashMap<>();
            calls.forEach((key, call) -> {
                AbstractRequest request = call.request().build();
                if (!lost.test(request)) {
                    responses.put(key, serve(call.broker().id(), request));
                }
            });
            return responses;
        }

        private AbstractResponse serve(int broker, AbstractRequest request) {
            requests.merge(request.apiKey(), 1, Integer::sum);
            if (request instanceof FindCoordinatorRequest find) {
                FindCoordinatorResponseData found = new FindCoordinatorResponseData();
                find.data()
                        .coordinatorKeys()
                        .forEach(key -> found.coordinators()
                                .add(FindCoordinatorResponse.prepareCoordinatorResponse(
                                        Errors.NONE,
                                        key,
                                        new Node(key.equals("id") ? 0 : coordinator(key), "localhost", 1))));
                return new FindCoordinatorResponse(found);
            }
            if (request instanceof TxnOffsetCommitRequest commit) {
                String group = commit.data().groupId();
                int bytes = commit.offsets().entrySet().stream()
                        .mapToInt(one -> 50
                                + group.length()
                                + one.getKey().topic().length()
                                + one.getValue().metadata.length())
                        .sum();
                Errors error = bytes > maxBatchBytes ? tooLarge : commit(broker, group);
                Map<TopicPartition, Errors> errors = new HashMap<>();
                commit.offsets().keySet().forEach(partition -> errors.put(partition, error));
                if (error == Errors.NONE) {
                    errors.keySet().forEach(partition -> offsets.add(group + " " + partition));
                }
                return new TxnOffsetCommitResponse(0, errors);
            }
            if (request instanceof EndTxnRequest end) {
                committed.addAll(end.data().committed() ? pending : Set.of());
                pending.clear();
                completing = true;
                return new EndTxnResponse(new EndTxnResponseData());
            }
            if (request instanceof AddOffsetsToTxnRequest) {
                beforeAdd.run();
                Errors error = completing ? Errors.CONCURRENT_TRANSACTIONS : addError;
                return new AddOffsetsToTxnResponse(new AddOffsetsToTxnResponseData().setErrorCode(error.code()));
            }
            return new InitProducerIdResponse(new InitProducerIdResponseData());
        }

        private Errors commit(int broker, String group) {
            if (broker != coordinator(group)) {
                misrouted++;
                return Errors.NOT_COORDINATOR;
            }
            if (!rejected.containsKey(group)) {
                pending.add(group);
            }
            return rejected.getOrDefault(group, Errors.NONE);
        }

        @Override
        public void backOff() {
            backOffs++;
            completing = false;
        }

        @Override
        public long nowMs() {
            return backOffs * 1_000L;
        }

        @Override
        public void close() {
            pending.clear();
        }
    }

    private Map<String, CommitRefusal> commit(int groups, boolean wanted) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = new HashMap<>();
        IntStream.range(0, groups).forEach(n -> commits.put("g" + n, Map.of(PARTITION, new OffsetAndMetadata(5))));
        transactions.init();
        return transactions.commit(commits, some -> wanted);
    }

    @Test
    void roundTripsAndBackOffsGrowWithTransactionsAndNotWithGroups() {
        assertThat(commit(10_000, true)).isEmpty();
        assertThat(brokers.committed).hasSize(10_000);
        assertThat(brokers.misrouted).isZero();
        assertThat(brokers.requests)
                .containsEntry(ApiKeys.END_TXN, 40)
                .containsEntry(ApiKeys.FIND_COORDINATOR, 41)
                .containsEntry(ApiKeys.ADD_OFFSETS_TO_TXN, 10_039)
                .containsEntry(ApiKeys.TXN_OFFSET_COMMIT, 10_000);
        assertThat(brokers.backOffs).isEqualTo(39);
        assertThat(brokers.roundTrips).isLessThanOrEqualTo(2 + 40 * 6 + 39);
    }

    @Test
    void rejectedGroupsCostTheOthersNothing() {
        brokers.rejected.put("g1", Errors.UNKNOWN_MEMBER_ID);
        brokers.rejected.put("g2", Errors.OFFSET_METADATA_TOO_LARGE);
        Map<String, CommitRefusal> refused = commit(100, true);
        assertThat(refused).containsOnlyKeys("g1", "g2").containsEntry("g1", CommitRefusal.MEMBERS);
        assertThat(refused.toString()).contains("its offsets in t", "raise offset.metadata.max.bytes");
        assertThat(brokers.committed).hasSize(98);
        assertThat(brokers.requests).containsEntry(ApiKeys.END_TXN, 1).containsEntry(ApiKeys.TXN_OFFSET_COMMIT, 100);
        assertThat(brokers.backOffs).isZero();
    }

    @Test
    void coordinatorsThatMoveCostOneBackOffForAllGroups() {
        brokers.beforeAdd = () -> brokers.shift = 1;
        assertThat(commit(100, true)).isEmpty();
        assertThat(brokers.committed).hasSize(100);
        assertThat(brokers.backOffs).isEqualTo(1);
    }

    @Test
    void anUnavailableCoordinatorFailsOnlyItsGroups() {
        brokers.rejected.put("g1", Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(commit(100, true)).containsOnlyKeys("g1");
        assertThat(brokers.committed).hasSize(99);
        assertThat(brokers.requests).containsEntry(ApiKeys.TXN_OFFSET_COMMIT, 100 + brokers.backOffs);
    }

    @Test
    void aFencedHolderCommitsNothing() {
        brokers.addError = Errors.PRODUCER_FENCED;
        assertThatThrownBy(() -> commit(100, true)).isInstanceOf(ProducerFencedException.class);
        assertThat(brokers.requests).doesNotContainKeys(ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN);
    }

    @Test
    void aCancelledCommitIsAborted() {
        assertThatThrownBy(() -> commit(1_000, false)).hasMessageContaining("cancelled");
        assertThat(brokers.committed).isEmpty();
        assertThat(brokers.requests).containsEntry(ApiKeys.END_TXN, 1);
    }

    private Map<String, CommitRefusal> commitWide(int groups, int partitions, int metadataBytes) {
        OffsetAndMetadata offset = new OffsetAndMetadata(5, "m".repeat(metadataBytes));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        IntStream.range(0, partitions).forEach(n -> offsets.put(new TopicPartition("t", n), offset));
        Map<String, Map<TopicPartition, OffsetAndMetadata>> commits =
                new HashMap<>(Map.of("narrow", Map.of(PARTITION, new OffsetAndMetadata(5))));
        IntStream.range(0, groups).forEach(n -> commits.put("wide" + n, offsets));
        transactions.init();
        return transactions.commit(commits, some -> true);
    }

    @ParameterizedTest
    @CsvSource({
        "280, 4000, 1048576, UNKNOWN_SERVER_ERROR",
        "30000, 0, 1048576, UNKNOWN_SERVER_ERROR",
        "280, 4000, 100000, UNKNOWN_SERVER_ERROR",
        "280, 4000, 10000, UNKNOWN_SERVER_ERROR",
        "280, 4000, 10000, INVALID_COMMIT_OFFSET_SIZE"
    })
    void aWideGroupIsCommittedInOneTransaction(int partitions, int metadataBytes, int maxBatchBytes, Errors tooLarge) {
        brokers.maxBatchBytes = maxBatchBytes;
        brokers.tooLarge = tooLarge;
        assertThat(commitWide(1, partitions, metadataBytes)).isEmpty();
        assertThat(brokers.offsets).hasSize(partitions + 1);
        assertThat(brokers.requests).containsEntry(ApiKeys.END_TXN, 1);
    }

    @Test
    void manyWideGroupsTakeSeveralTransactions() {
        assertThat(commitWide(20, 280, 4_000)).isEmpty();
        assertThat(brokers.offsets).hasSize(20 * 280 + 1);
        assertThat(brokers.requests).containsEntry(ApiKeys.END_TXN, 3);
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN_SERVER_ERROR", "INVALID_COMMIT_OFFSET_SIZE"})
    void anOffsetThatFitsNoBatchIsReportedWithItsCause(Errors tooLarge) {
        brokers.tooLarge = tooLarge;
        brokers.maxBatchBytes = 1_000;
        Map<String, CommitRefusal> refused = commitWide(1, 3, 4_000);
        assertThat(refused).containsOnlyKeys("wide0");
        assertThat(refused.toString()).contains("max.message.bytes of __consumer_offsets");
        assertThat(brokers.committed).containsExactly("narrow");
    }

    @Test
    void aGroupIsNotReportedAsCommittedIfOneOfItsRequestsHadNoResponse() {
        brokers.lost = request -> request instanceof TxnOffsetCommitRequest commit
                && commit.offsets().containsKey(new TopicPartition("t", 279));
        assertThat(commitWide(1, 280, 4_000)).containsOnlyKeys("wide0");
    }
}
