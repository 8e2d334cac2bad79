// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the folder of the salvages. Thread-safe; blocks. */
record SalvageDisk(Path dir, FreeSpace space) {
    /** Always left free: other processes share the disk, and a full disk is fatal for some of them. */
    static final long RESERVE_BYTES = 256L << 20;

    /** Every log directory of a broker contains this file. */
    private static final String LOG_DIR_MARK = "meta.properties";

    /** An unknown folder in a log directory makes the broker's next startup fail. */
    void refuseLogDir() throws SalvageException {
        for (Path above = dir; above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(LOG_DIR_MARK))) {
                throw new SalvageException("it is inside " + above
                        + ", a broker's log directory, and would prevent that broker from starting; set salvage.dir to"
                        + " another directory");
            }
        }
    }

    /**
     * Requires free space for the given bytes plus the reserve.
     *
     * @throws SalvageException with the free and the required space
     */
    void require(long bytes) throws IOException {
        long free = space.usableBytes(dir);
        if (free - RESERVE_BYTES < bytes) {
            throw new SalvageException(free + " bytes are free, but " + (bytes + RESERVE_BYTES) + " are needed: "
                    + bytes + " for the records and " + RESERVE_BYTES
                    + " as a reserve. Free disk space, delete salvages that are no longer needed (mirrorctl salvage"
                    + " list, mirrorctl salvage prune), or set salvage.dir to another disk");
        }
    }
}
