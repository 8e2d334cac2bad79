// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.statetopic.export.SalvageManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds files that a crash left while a salvage was being written or deleted. Each is marked by a draft, {@code <name>.<node id>.tmp}:
 * either of data that is being written, or of the manifest for data whose manifest is not yet written or already deleted. Drafts of other
 * nodes are not touched. Stateless; thread-safe; blocks.
 */
final class OrphanFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanFiles.class);

    private final String suffix;
    private final Predicate<Path> inUse;

    /** @param inUse whether a data file is being written */
    OrphanFiles(int nodeId, Predicate<Path> inUse) {
        this.suffix = "." + nodeId + ".tmp";
        this.inUse = inUse;
    }

    Path draftOf(Path file) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    /** Removes leftovers in the folder of a partition. */
    void removeIn(Path folder) throws IOException {
        List<Path> present;
        try (Stream<Path> files = Files.list(folder)) {
            present = files.toList();
        }
        for (Path path : present) {
            removeIfLeft(path);
        }
    }

    /** Removes the leftovers of one salvage, given the name of its data file. */
    void removeBeside(Path file) throws IOException {
        removeIfLeft(draftOf(file));
        removeIfLeft(draftOf(SalvageStore.manifestOf(file)));
    }

    void removeIfLeft(Path draft) throws IOException {
        String name = draft.getFileName().toString();
        if (!name.endsWith(suffix) || !Files.exists(draft)) {
            return;
        }
        Path of = draft.resolveSibling(name.substring(0, name.length() - suffix.length()));
        boolean ofManifest = of.toString().endsWith(SalvageManifest.SUFFIX);
        Path data = ofManifest ? SalvageStore.dataOf(of) : of;
        if (inUse.test(data)) {
            return;
        }
        if (ofManifest && !Files.exists(of)) {
            Files.deleteIfExists(data);
            Files.deleteIfExists(Path.of(data + SalvageManifest.RECEIPT_SUFFIX));
        }
        Files.deleteIfExists(draft);
        LOG.info("removed {} and what it marked as not whole", draft);
    }
}
