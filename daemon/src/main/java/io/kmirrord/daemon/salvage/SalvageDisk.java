// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks the folder of the salvages. Thread-safe; blocks. */
record SalvageDisk(Path dir, FreeSpace space) {
    /** Left free whatever is saved: others live on the disk, and for some of them a full one is the end. */
    static final long RESERVE_BYTES = 256L << 20;

    /** Every log directory of a broker has it. */
    private static final String LOG_DIR_MARK = "meta.properties";

    /** An unknown folder in a log directory ends the next start of the broker. */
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
     * Requires that so much fits, and the reserve beside it.
     *
     * @throws SalvageException with what is free and what is needed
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
