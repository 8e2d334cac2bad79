// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.statetopic.kafka.ClientSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddOffsetsToTxnRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;
import org.jspecify.annotations.Nullable;

/**
 * Commits the offsets of many groups in each transaction, to all group coordinators concurrently. Kafka's producer sends
 * one request at a time, remembers one group coordinator, and is unusable after most errors of a single group.
 *
 * <p>Commits name a member that does not exist, in no generation: a group that has members rejects that, and an empty one
 * accepts it. Groups are added to the transaction explicitly, which brokers support at every {@code transaction.version}.
 * Confined to one thread; blocks. Unusable after any exception.
 */
final class OffsetTransactions {
    private static final int GROUPS_PER_TRANSACTION = 250;

    /** Keeps a transaction of wide groups within its timeout. A group is never divided among transactions. */
    private static final int BYTES_PER_TRANSACTION = 8 << 20;
    /** The first size is half of Kafka's default batch limit. The others are for a destination that has lowered the limit. */
    private static final List<Integer> REQUEST_BYTES = List.of(512 << 10, 64 << 10, 8 << 10);

    private static final String NO_MEMBER = "kmirrord";
    /** A group of a transaction whose holder died has no stable offsets until the transaction ends. */
    private static final int TRANSACTION_TIMEOUT_MS = ClientSettings.MAX_TRANSACTION_TIMEOUT_MS;

    private static final long RETRY_MS = 10_000;
    /** Short enough that one unavailable coordinator does not time out the transaction of the other groups. */
    private static final long RETRY_IN_TRANSACTION_MS = 3_000;
    /** Each commit waits for replication, and a connection carries one at a time. */
    private static final int CONNECTIONS = 8;

    private static final int DEFAULT_OFFSETS_PARTITIONS = 50;

    private final Brokers brokers;
    private final String id;
    private @Nullable Node coordinator;
    private long producerId;
    private short epoch;

    OffsetTransactions(Brokers brokers, String transactionalId) {
        this.brokers = brokers;
        this.id = transactionalId;
    }

    /** Fences the previous holder of the transactional id. */
    void init() {
        InitProducerIdRequest.Builder request = new InitProducerIdRequest.Builder(
                new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(TRANSACTION_TIMEOUT_MS));
        InitProducerIdResponseData response = ((InitProducerIdResponse) required(request)).data();
        producerId = response.producerId();
        epoch = response.producerEpoch();
    }

    /**
     * Commits offsets.
     *
     * @param wanted tested with the groups of each transaction before it is committed; unless true, the transaction is aborted and this fails
     * @return the groups whose offsets were rejected, wholly or in some topics
     */
    Map<String, CommitRefusal> commit(
            Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Predicate<Set<String>> wanted) {
        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
        commits.forEach((group, some) -> {
            Map<TopicPartition, CommittedOffset> stored = new HashMap<>();
            some.forEach((partition, offset) -> stored.put(partition, CommittedOffset.of(offset)));
            offsets.put(group, stored);
        });
        return write(offsets, wanted);
    }

    /**
     * Commits the offset -1, by which the protocol says that there is none. Unlike OffsetDelete, that is fenced and needs no
     * DELETE permission. Otherwise as {@link #commit}.
     */
    Map<String, CommitRefusal> remove(Map<String, Set<TopicPartition>> removals, Predicate<Set<String>> wanted) {
        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
        removals.forEach((group, partitions) -> offsets.put(group, OffsetParts.none(partitions)));
        return write(offsets, wanted);
    }

    private Map<String, CommitRefusal> write(
            Map<String, Map<TopicPartition, CommittedOffset>> commits, Predicate<Set<String>> wanted) {
        Map<String, CommitRefusal> refused = new HashMap<>();
        for (List<String> some : transactions(commits)) {
            Map<String, Node> coordinators = locate(some, refused);
            coordinators.keySet().retainAll(add(List.copyOf(coordinators.keySet()), refused));
            if (!coordinators.isEmpty()) {
                send(coordinators, commits, refused);
                commitOrAbort(coordinators.keySet(), wanted);
            }
        }
        return refused;
    }

    /** Returns the groups of each transaction. Each partition of the offsets topic costs a transaction two writes. */
    private static List<List<String>> transactions(Map<String, Map<TopicPartition, CommittedOffset>> commits) {
        List<List<String>> transactions = new ArrayList<>();
        List<String> groups = new ArrayList<>();
        long bytes = 0;
        for (String group : commits.keySet().stream()
                .sorted(Comparator.comparingInt(OffsetTransactions::likelyPartition))
                .toList()) {
            if (transactions.isEmpty() || groups.size() == GROUPS_PER_TRANSACTION || bytes >= BYTES_PER_TRANSACTION) {
                groups = new ArrayList<>();
                transactions.add(groups);
                bytes = 0;
            }
            groups.add(group);
            bytes += OffsetParts.bytes(group, commits.getOrDefault(group, Map.of()));
        }
        return transactions;
    }

    /** Returns the group's partition of an offsets topic of the default size. A wrong guess only costs time. */
    private static int likelyPartition(String group) {
        return Math.abs(group.hashCode() % DEFAULT_OFFSETS_PARTITIONS);
    }

    /** Consumers cannot read their offsets while a transaction is open, so a failed test aborts it too. */
    private void commitOrAbort(Set<String> groups, Predicate<Set<String>> wanted) {
        boolean commit = false;
        try {
            commit = wanted.test(groups);
        } finally {
            end(commit);
        }
        if (!commit) {
            throw new IllegalStateException("the remaining group offsets were not committed: the commit was cancelled");
        }
    }

    private void end(boolean commit) {
        EndTxnRequestData request = new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setCommitted(commit);
        required(new EndTxnRequest.Builder(request, false));
    }

    /**
     * Retries an attempt for the keys that have a retriable error.
     *
     * @param attempt returns the error of each key; a key without one had no response
     * @return the last error of each key that did not succeed
     */
    private Map<String, Errors> retry(
            Collection<String> keys, long retryMs, Function<List<String>, Map<String, Errors>> attempt) {
        Map<String, Errors> failed = new HashMap<>();
        long endMs = -1;
        List<String> pending = List.copyOf(keys);
        for (boolean first = true; !pending.isEmpty() && (first || brokers.nowMs() < endMs); first = false) {
            if (!first) {
                brokers.backOff();
            }
            Map<String, Errors> errors = attempt.apply(pending);
            endMs = first ? brokers.nowMs() + retryMs : endMs;
            pending.forEach(key -> failed.put(key, errors.getOrDefault(key, Errors.NETWORK_EXCEPTION)));
            failed.values().removeIf(error -> error == Errors.NONE);
            failed.values().stream().filter(CommitErrors::isFatal).findFirst().ifPresent(this::fail);
            pending = pending.stream()
                    .filter(key -> CommitErrors.isRetriable(failed.getOrDefault(key, Errors.NONE)))
                    .toList();
        }
        return failed;
    }

    private void fail(Errors error) {
        throw error.exception("transactional id " + id + ": " + error.message());
    }

    /** Looks coordinators up once, and adds those that it finds to {@code found}. */
    private Map<String, Errors> find(CoordinatorType type, List<String> keys, Map<String, Node> found) {
        FindCoordinatorRequest.Builder request = new FindCoordinatorRequest.Builder(
                new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(keys));
        Map<String, Errors> errors = new HashMap<>();
        if (brokers.exchange(Map.of(id, new Brokers.Call(brokers.any(), request)), 1)
                        .get(id)
                instanceof FindCoordinatorResponse response) {
            for (FindCoordinatorResponseData.Coordinator one : response.coordinators()) {
                errors.put(one.key(), Errors.forCode(one.errorCode()));
                if (one.errorCode() == Errors.NONE.code()) {
                    found.put(one.key(), new Node(one.nodeId(), one.host(), one.port()));
                }
            }
        }
        return errors;
    }

    private Map<String, Node> locate(List<String> groups, Map<String, CommitRefusal> refused) {
        Map<String, Node> found = new HashMap<>();
        retry(groups, RETRY_MS, pending -> find(CoordinatorType.GROUP, pending, found))
                .forEach((group, error) -> refused.put(group, CommitErrors.refusal(group, error)));
        return found;
    }

    /** Sends a request to the transaction coordinator until it succeeds. */
    private AbstractResponse required(AbstractRequest.Builder<?> request) {
        Map<String, AbstractResponse> responses = new HashMap<>();
        retry(List.of(id), RETRY_MS, keys -> toCoordinator(keys, key -> request, 1, responses))
                .values()
                .forEach(this::fail);
        return Objects.requireNonNull(responses.get(id));
    }

    private Map<String, Errors> toCoordinator(
            List<String> keys,
            Function<String, AbstractRequest.Builder<?>> request,
            int connections,
            Map<String, AbstractResponse> responses) {
        Map<String, Errors> errors = new HashMap<>();
        Node target = coordinator;
        if (target == null) {
            Map<String, Node> found = new HashMap<>();
            Errors error =
                    find(CoordinatorType.TRANSACTION, List.of(id), found).getOrDefault(id, Errors.NETWORK_EXCEPTION);
            target = found.get(id);
            if (target == null) {
                keys.forEach(key -> errors.put(key, error));
                return errors;
            }
        }
        Map<String, Brokers.Call> calls = new HashMap<>();
        for (String key : keys) {
            calls.put(key, new Brokers.Call(target, request.apply(key)));
        }
        brokers.exchange(calls, connections).forEach((key, response) -> {
            responses.put(key, response);
            errors.put(key, worst(response.errorCounts().keySet()));
        });
        boolean moved = errors.size() < keys.size()
                || errors.containsValue(Errors.NOT_COORDINATOR)
                || errors.containsValue(Errors.COORDINATOR_NOT_AVAILABLE);
        coordinator = moved ? null : target;
        return errors;
    }

    private static Errors worst(Collection<Errors> errors) {
        return errors.stream()
                .filter(error -> error != Errors.NONE)
                .max(Comparator.comparing(CommitErrors::isFatal).thenComparing(CommitErrors::isRetriable))
                .orElse(Errors.NONE);
    }

    /**
     * Adds groups to the transaction, and returns those that were added. The coordinator rejects every request while the
     * previous transaction completes or a partition is being added. So one group waits for the former, one group of each
     * partition follows in sequence, and the others, which change nothing, follow concurrently.
     */
    private Set<String> add(List<String> groups, Map<String, CommitRefusal> refused) {
        Set<Integer> partitions = new HashSet<>();
        List<String> leading = new ArrayList<>();
        List<String> others = new ArrayList<>();
        groups.forEach(group -> (partitions.add(likelyPartition(group)) ? leading : others).add(group));
        int first = Math.min(1, leading.size());
        add(leading.subList(0, first), 1, refused);
        add(leading.subList(first, leading.size()), 1, refused);
        add(others, CONNECTIONS, refused);
        return groups.stream().filter(group -> !refused.containsKey(group)).collect(Collectors.toSet());
    }

    private void add(List<String> groups, int connections, Map<String, CommitRefusal> refused) {
        Map<String, Errors> failed = retry(
                groups,
                RETRY_MS,
                pending -> toCoordinator(
                        pending, this::addRequest, pending.size() == groups.size() ? connections : 1, new HashMap<>()));
        failed.values().stream().filter(CommitErrors::isRetriable).findFirst().ifPresent(this::fail);
        failed.forEach((group, error) -> refused.put(group, CommitErrors.refusal(group, error)));
    }

    private AbstractRequest.Builder<?> addRequest(String group) {
        return new AddOffsetsToTxnRequest.Builder(new AddOffsetsToTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(group));
    }

    /** Groups whose batch may have been too large are sent again in smaller requests. */
    private void send(
            Map<String, Node> located,
            Map<String, Map<TopicPartition, CommittedOffset>> commits,
            Map<String, CommitRefusal> refused) {
        Map<String, Node> remaining = new HashMap<>(located);
        for (int requestBytes : REQUEST_BYTES) {
            refused.keySet().removeAll(remaining.keySet());
            remaining.keySet().retainAll(send(remaining, commits, requestBytes, refused));
        }
    }

    /** Returns the groups whose batch may have been too large. */
    private Set<String> send(
            Map<String, Node> located,
            Map<String, Map<TopicPartition, CommittedOffset>> commits,
            int requestBytes,
            Map<String, CommitRefusal> refused) {
        Map<String, Node> coordinators = new HashMap<>(located);
        Map<String, Map<String, Errors>> topics = new HashMap<>();
        Set<String> oversized = new HashSet<>();
        Map<String, Errors> failed = retry(located.keySet(), RETRY_IN_TRANSACTION_MS, pending -> {
            Map<String, Errors> errors = new HashMap<>();
            if (coordinators.isEmpty()) {
                errors.putAll(find(CoordinatorType.GROUP, pending, coordinators));
                errors.keySet().removeAll(coordinators.keySet());
            }
            Map<String, Brokers.Call> calls = new HashMap<>();
            Map<String, String> groups = new HashMap<>();
            coordinators.forEach((group, broker) -> {
                for (var part : OffsetParts.of(group, commits.getOrDefault(group, Map.of()), requestBytes)) {
                    String key = Integer.toString(calls.size());
                    calls.put(key, new Brokers.Call(broker, commitRequest(group, part)));
                    groups.put(key, group);
                }
            });
            // The coordinator of a group that is retried may have moved.
            coordinators.clear();
            pending.forEach(topics::remove);
            Map<String, AbstractResponse> responses = brokers.exchange(calls, CONNECTIONS);
            groups.forEach((key, group) -> {
                Set<Errors> found = Set.of(Errors.NETWORK_EXCEPTION);
                if (responses.get(key) instanceof TxnOffsetCommitResponse response) {
                    found = response.errorCounts().keySet();
                    errors(response)
                            .forEach((topic, error) -> topics.computeIfAbsent(group, name -> new HashMap<>())
                                    .put(topic, error));
                }
                if (found.stream().anyMatch(CommitErrors::mayBeTooLarge)) {
                    oversized.add(group);
                }
                errors.merge(group, worst(found), (one, other) -> worst(List.of(one, other)));
            });
            return errors;
        });
        failed.forEach((group, error) -> {
            Map<String, Errors> rejected = topics.get(group);
            refused.put(
                    group,
                    rejected == null ? CommitErrors.refusal(group, error) : CommitErrors.refusal(group, rejected));
        });
        oversized.retainAll(failed.keySet());
        return oversized;
    }

    private static Map<String, Errors> errors(TxnOffsetCommitResponse response) {
        Map<String, Errors> errors = new HashMap<>();
        response.data()
                .topics()
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.errorCode() != Errors.NONE.code())
                        .forEach(partition -> errors.put(topic.name(), Errors.forCode(partition.errorCode()))));
        return errors;
    }

    private AbstractRequest.Builder<?> commitRequest(String group, Map<TopicPartition, CommittedOffset> offsets) {
        Map<TopicPartition, TxnOffsetCommitRequest.CommittedOffset> committed = new HashMap<>();
        offsets.forEach((partition, offset) -> committed.put(
                partition,
                new TxnOffsetCommitRequest.CommittedOffset(
                        offset.offset(),
                        offset.metadata(),
                        Optional.of(offset.leaderEpoch()).filter(known -> known >= 0))));
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(group)
                .setMemberId(NO_MEMBER)
                .setGenerationIdOrMemberEpoch(-1)
                .setTopics(TxnOffsetCommitRequest.getTopics(committed));
        return TxnOffsetCommitRequest.Builder.forTopicNames(request, false);
    }
}
