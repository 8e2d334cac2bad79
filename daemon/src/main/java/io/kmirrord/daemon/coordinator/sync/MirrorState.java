// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * State topic, as the coordinator of one mirror reads and writes it. Calls wait for their response, and fail as {@link Calls} says.
 * Thread-safe.
 *
 * @param nodeId of the local node
 * @param clock wall clock
 * @param source the daemon's client of the mirror's source, if it has one; does not block
 */
public record MirrorState(
        StateTopic topic,
        StateWriter writer,
        String mirror,
        int nodeId,
        LongSupplier clock,
        Supplier<Optional<Grantee>> source) {
    private static final String UNREADABLE = "the state topic cannot be read";

    /** For work that does not involve the source. */
    public MirrorState(StateTopic topic, StateWriter writer, String mirror, int nodeId, LongSupplier clock) {
        this(topic, writer, mirror, nodeId, clock, Optional::empty);
    }

    /** Returns a message with the names that its author did not know: the daemon's principals and the clusters' addresses. */
    public String completed(String text) {
        String named = text.contains(Role.DAEMON.text()) ? Denials.named(text, writer) : text;
        return named.contains(Role.MIRROR.text())
                ? source.get()
                        .map(client -> client.complete(Role.MIRROR, named))
                        .orElse(named)
                : named;
    }

    /** Like the other overload, for each text of an item. */
    public Skipped completed(Skipped item) {
        return new Skipped(
                item.kind(),
                item.name(),
                item.reason(),
                completed(item.text()),
                item.offsets(),
                item.clauses() == null ? null : item.clauses().map(this::completed));
    }

    public long nowMs() {
        return clock.getAsLong();
    }

    /** Queries the view after reading to the end of the state topic. */
    public <T> T read(Function<StateView, T> question) {
        return await(UNREADABLE, () -> topic.readToEnd(question));
    }

    /** Queries the view after reading to the end of the mirror's own partition. */
    public <T> T readOwn(Function<StateView, T> question) {
        return await(UNREADABLE, () -> topic.readToEnd(Set.of(StatePartitions.of(mirror)), question));
    }

    /** Writes records, if there are any. */
    public void write(List<StateRecord> records) {
        if (!records.isEmpty()) {
            await("the state topic cannot be written", () -> writer.write(records));
        }
    }
}
