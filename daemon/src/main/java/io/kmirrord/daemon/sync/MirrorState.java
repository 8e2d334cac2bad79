// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.shard.Calls;
import io.kmirrord.statemachine.view.StatePartitions;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * State topic, as the coordinator of one mirror reads and writes it. Calls wait for their response, and fail as {@link Calls} says.
 * Thread-safe.
 *
 * @param nodeId of the local node
 * @param clock wall clock
 */
public record MirrorState(StateTopic topic, StateWriter writer, String mirror, int nodeId, LongSupplier clock) {
    private static final String UNREADABLE = "the state topic cannot be read";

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
