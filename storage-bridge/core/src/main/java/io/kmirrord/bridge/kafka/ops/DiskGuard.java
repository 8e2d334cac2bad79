// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.DiskSpace;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;

/**
 * Keeps a leader's appends from filling its log dir, which would take the dir offline or the broker down (hazards.md#full-disk).
 * Thread-safe.
 */
record DiskGuard(DiskSpace space) {
    interface Write {
        void run() throws BridgeException;
    }

    /**
     * Runs a write of this many bytes, if the log dir has room for it.
     *
     * @throws BridgeException {@link ErrorCode#DISK_LOW}, or the write's
     */
    void admit(String logDir, long bytes, Write write) throws BridgeException {
        if (!space.reserve(logDir, bytes, DiskSpace.Level.LEADER)) {
            DiskSpace.Volume volume = space.volume(logDir);
            throw new BridgeException(
                    ErrorCode.DISK_LOW,
                    volume.usableBytes(),
                    "log directory " + logDir + " has " + volume.usableBytes() + " bytes free; accepted: at least "
                            + volume.floorBytes() + " (" + OperationSettings.DISK_FLOOR_BYTES
                            + ") plus 10% and 1 MiB after the append. "
                            + (volume.floorBytes() < volume.totalBytes()
                                    ? "Free disk space to resume appends"
                                    : "The volume has only " + volume.totalBytes()
                                            + " bytes: set a lower value, such as 10%, and restart the broker"));
        }
        try {
            write.run();
        } finally {
            space.release(bytes);
        }
    }
}
