// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateWriter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens a writer on the first write, because its producer requests a producer id, for which a read-only principal has no permission.
 * Thread-safe.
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
