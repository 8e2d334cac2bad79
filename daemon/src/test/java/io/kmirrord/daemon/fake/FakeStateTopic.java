// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateStats;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.testkit.process.Observations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** A state topic in memory, and its writer. Written records are read immediately, on the writing thread. Thread-safe by one lock. */
public final class FakeStateTopic implements StateTopic, StateWriter {
    /** The id of the cluster that hosts the topic. */
    public static final String CLUSTER_ID = "destination";

    private final StateView view = new StateView();
    private final List<Listener> listeners = new ArrayList<>();
    private final List<List<StateRecord>> writes = new ArrayList<>();
    private @Nullable RuntimeException refusal;
    private final List<CompletableFuture<Void>> held = new ArrayList<>();
    private boolean unavailable;
    private int refused;
    private Consumer<List<StateRecord>> written = records -> {};
    private Health health = Health.HEALTHY;
    private long unreadable;

    /** Sets the exception that further writes fail with; null for none. */
    public synchronized void refuse(@Nullable RuntimeException reason) {
        refusal = reason;
    }

    /** Sets an action that runs on the writing thread right after each batch is written, to simulate a concurrent writer. */
    public synchronized void afterWrite(Consumer<List<StateRecord>> listener) {
        written = listener;
    }

    /** Lets further writes wait indefinitely. */
    public synchronized void unavailable() {
        unavailable = true;
    }

    /** Returns the results of the writes since {@link #unavailable}. */
    public synchronized List<CompletableFuture<Void>> held() {
        return List.copyOf(held);
    }

    /** Returns the number of rejected writes. */
    public synchronized int refused() {
        return refused;
    }

    /** Notifies the listeners of a change of health. */
    public synchronized void health(Health now) {
        health = now;
        listeners.forEach(listener -> listener.health(now));
    }

    /** Writes an unreadable record. */
    public synchronized void putUnreadable() {
        unreadable++;
    }

    /** The batches written so far, in order. */
    public synchronized List<List<StateRecord>> writes() {
        return List.copyOf(writes);
    }

    /** Writes a record as another writer would. */
    public void put(RecordKey key, @Nullable RecordValue value) {
        apply(List.of(new StateRecord(key, value)));
    }

    /** Queries the view. */
    public synchronized <T> T ask(Function<StateView, T> question) {
        return Observations.saw("state topic", question.apply(view));
    }

    private synchronized void apply(List<StateRecord> records) {
        records.forEach(view::apply);
        listeners.forEach(listener -> listener.changed(view, records));
    }

    @Override
    public synchronized CompletableFuture<Void> write(List<StateRecord> records) {
        // The real writer rejects what no reader would accept.
        records.forEach(StateCodec::checked);
        if (unavailable) {
            held.add(new CompletableFuture<>());
            return held.getLast();
        }
        if (refusal != null) {
            refused++;
            return CompletableFuture.failedFuture(refusal);
        }
        writes.add(List.copyOf(records));
        apply(records);
        written.accept(records);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized <T> CompletableFuture<T> read(Function<StateView, T> question) {
        return CompletableFuture.completedFuture(question.apply(view));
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
        listener.health(health);
    }

    @Override
    public synchronized Health health() {
        return health;
    }

    @Override
    public Uuid topicId() {
        return new Uuid(7, 7);
    }

    @Override
    public String clusterId() {
        return CLUSTER_ID;
    }

    @Override
    public Set<Integer> unreadable() {
        return Set.of();
    }

    @Override
    public CompletableFuture<Map<Integer, Integer>> leaders() {
        return CompletableFuture.completedFuture(Map.of());
    }

    @Override
    public synchronized StateStats stats() {
        return new StateStats(unreadable, unreadable, List.of(), List.of());
    }

    @Override
    public boolean isFenced() {
        return false;
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
