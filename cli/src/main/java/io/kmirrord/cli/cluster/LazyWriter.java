// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens a writer with the first write: its producer asks the cluster for an id, for which a principal that may only read has no
 * right. Thread-safe.
 */
final class LazyWriter implements StateWriter {
    private final Supplier<StateWriter> opening;
    private @Nullable StateWriter writer;

    LazyWriter(Supplier<StateWriter> opening) {
        this.opening = opening;
    }

    @Override
    public synchronized CompletableFuture<Void> write(List<StateRecord> records) {
        var present = writer;
        if (present == null) {
            present = opening.get();
            writer = present;
        }
        return present.write(records);
    }

    @Override
    public synchronized boolean isFenced() {
        return writer != null && writer.isFenced();
    }

    @Override
    public synchronized void close() {
        if (writer != null) {
            writer.close();
        }
    }
}
