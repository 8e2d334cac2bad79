// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Free space of a disk. Thread-safe. */
@FunctionalInterface
public interface FreeSpace {
    /** The free space of the file store that contains a folder. Looking that up reads the mount table, so it only tells an error from 0. */
    FreeSpace OF_FILE_STORE = folder -> {
        long usable = folder.toFile().getUsableSpace();
        return usable > 0 ? usable : Files.getFileStore(folder).getUsableSpace();
    };

    /**
     * Returns the bytes that this process may still write.
     *
     * @param folder exists
     */
    long usableBytes(Path folder) throws IOException;
}
