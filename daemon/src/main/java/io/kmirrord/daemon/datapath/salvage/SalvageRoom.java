// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.statetopic.kafka.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the bytes that salvages can still use, so that a plan can check them. Thread-safe; never waits for the disk. */
public final class SalvageRoom implements LongSupplier {
    private static final Logger LOG = LoggerFactory.getLogger(SalvageRoom.class);
    private static final Executor READER = Threads.pool("kmirrord-salvage-room", 1);

    private final Path dir;
    private CompletableFuture<Long> reading;

    public SalvageRoom(Path dir) {
        this.dir = dir.toAbsolutePath();
        reading = CompletableFuture.supplyAsync(this::read, READER);
    }

    /** Returns the room at the previous call; -1 if it is unknown. */
    @Override
    public synchronized long getAsLong() {
        if (!reading.isDone()) {
            return -1;
        }
        long room = reading.join();
        reading = CompletableFuture.supplyAsync(this::read, READER);
        return room;
    }

    private long read() {
        Path existing = dir;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return Math.max(0, FreeSpace.OF_FILE_STORE.usableBytes(existing) - SalvageDisk.RESERVE_BYTES);
        } catch (IOException e) {
            LOG.debug("cannot read the free space of {}", existing, e);
            return -1;
        }
    }
}
