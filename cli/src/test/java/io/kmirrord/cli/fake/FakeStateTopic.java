// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateStats;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * A state topic whose writes are visible immediately. Every write is passed to a reaction that simulates the daemons, and the records that
 * it returns are written next. Reads and writes are thread-safe.
 */
public final class FakeStateTopic implements StateTopic, StateWriter {
    private final StateView view = new StateView();
    private String clusterId = "destination-cluster";
    private final List<StateRecord> written = new ArrayList<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final Map<Integer, Integer> leaders = new TreeMap<>();
    private Function<StateRecord, List<StateRecord>> reaction = record -> List.of();
    private Predicate<StateRecord> lost = record -> false;
    private Consumer<StateView> beforeRead = current -> {};
    private Set<Integer> unreadable = Set.of();
    private Health health = Health.HEALTHY;
    private boolean confirmsWrites = true;

    /** Adds records that exist before the command runs, without triggering the reaction. */
    public void seed(StateRecord... records) {
        for (var record : records) {
            view.apply(record);
        }
    }

    public void react(Function<StateRecord, List<StateRecord>> value) {
        reaction = value;
    }

    /** Adds to the current reaction. */
    public void also(Function<StateRecord, List<StateRecord>> more) {
        Function<StateRecord, List<StateRecord>> first = reaction;
        reaction = record -> Stream.concat(first.apply(record).stream(), more.apply(record).stream())
                .toList();
    }

    /** From now on only the reaction responds to write checks. Until then, the leaders confirm every partition. */
    void leaveWriteChecksToReaction() {
        confirmsWrites = false;
    }

    /** From now on no write of such a record is acknowledged. */
    public void lose(Predicate<StateRecord> value) {
        lost = value;
    }

    /** Called before each query of the view. */
    public void beforeRead(Consumer<StateView> value) {
        beforeRead = value;
    }

    public void lead(int partition, int node) {
        leaders.put(partition, node);
    }

    /** Partitions without a leader. */
    public void unreadable(Integer... partitions) {
        unreadable = Set.of(partitions);
    }

    public void health(Health value) {
        health = value;
    }

    /** Returns the records that commands wrote, in order, without those of the daemons. */
    public synchronized List<StateRecord> written() {
        return List.copyOf(written);
    }

    public StateView view() {
        return view;
    }

    @Override
    public synchronized CompletableFuture<Void> write(List<StateRecord> records) {
        // The real writer rejects what no reader would accept.
        records.forEach(StateCodec::checked);
        if (records.stream().anyMatch(lost)) {
            return CompletableFuture.failedFuture(new TimeoutException("not acknowledged"));
        }
        for (var record : records) {
            written.add(record);
            apply(record);
            if (record.key() instanceof RecordKey.Request key
                    && record.value() instanceof DaemonRequest.ReadinessRequest) {
                rehearse(key.requestId());
            }
            List<StateRecord> responses = reaction.apply(record);
            (responses.isEmpty() && confirmsWrites ? Leaders.response(record, check -> Map.of()) : responses)
                    .forEach(this::apply);
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Lets every daemon report a rehearsal for a request, with the faults that it already has. The reaction can replace that. */
    private void rehearse(String requestId) {
        view.heartbeats()
                .forEach((node, last) -> seed(
                        new StateRecord(new RecordKey.Heartbeat(node), null),
                        new StateRecord(
                                new RecordKey.Heartbeat(node),
                                new RecordValue.Heartbeat(
                                        last.beat(),
                                        last.host(),
                                        last.daemonVersion(),
                                        last.bridgeLinked(),
                                        last.atMs(),
                                        last.problem(),
                                        last.allowedAddresses(),
                                        last.requests(),
                                        last.coordinated(),
                                        last.forgotten(),
                                        last.holds(),
                                        last.moved(),
                                        new Rehearsal(
                                                List.of(requestId),
                                                last.rehearsal().faults()),
                                        last.bridge(),
                                        last.salvageRoom()))));
    }

    private void apply(StateRecord record) {
        view.apply(record);
        listeners.forEach(listener -> listener.changed(view, List.of(record)));
    }

    @Override
    public boolean isFenced() {
        return false;
    }

    @Override
    public synchronized <T> CompletableFuture<T> read(Function<StateView, T> question) {
        beforeRead.accept(view);
        try {
            return CompletableFuture.completedFuture(question.apply(view));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public <T> CompletableFuture<T> readToEnd(Function<StateView, T> question) {
        return read(question);
    }

    @Override
    public <T> CompletableFuture<T> readToEnd(Set<Integer> statePartitions, Function<StateView, T> question) {
        return read(question);
    }

    @Override
    public synchronized void listen(Listener listener) {
        listeners.add(listener);
        listener.changed(view, List.of());
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public Uuid topicId() {
        return new Uuid(1, 2);
    }

    @Override
    public String clusterId() {
        return clusterId;
    }

    public void clusterId(String id) {
        clusterId = id;
    }

    @Override
    public Set<Integer> unreadable() {
        return unreadable;
    }

    @Override
    public CompletableFuture<Map<Integer, Integer>> leaders() {
        return CompletableFuture.completedFuture(Map.copyOf(leaders));
    }

    @Override
    public StateStats stats() {
        return new StateStats(0, 0, List.of(), List.of());
    }

    @Override
    public void close() {}
}
