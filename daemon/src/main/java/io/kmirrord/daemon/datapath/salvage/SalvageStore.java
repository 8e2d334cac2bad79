// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.salvage;

import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.export.SalvageManifest;
import io.kmirrord.statetopic.files.Durable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The salvages on this host: {@code <dir>/<mirror>/<topic>-<partition>/<generation>-<leader epoch>-<step>.log}, with the log's batches byte
 * for byte, and beside each file its {@link SalvageManifest}, written last (hazards.md#incomplete-salvage). A file without a manifest is
 * not a salvage: see {@link OrphanFiles}. A complete salvage is never written to again. Daemons of several nodes may share the folder: each
 * sees its own. Thread-safe; every method blocks.
 */
public final class SalvageStore {
    private static final Logger LOG = LoggerFactory.getLogger(SalvageStore.class);

    private static final String DATA = ".log";
    private static final String MANIFEST = DATA + SalvageManifest.SUFFIX;

    private final Path dir;
    private final SalvageDisk disk;
    private final OrphanFiles leftovers;
    private final Owner owner;
    private final LongSupplier clock;
    /** Files that are being written, which look like leftovers. */
    private final Set<Path> drafts = ConcurrentHashMap.newKeySet();

    /** Owner of the files: the daemon beside a node. {@code host} is for operators. */
    public record Owner(int nodeId, String host) {}

    /**
     * Creates the store without accessing the disk.
     *
     * @param dir absolute; created on demand
     * @param clock wall clock, ms
     */
    public SalvageStore(Path dir, Owner owner, FreeSpace space, LongSupplier clock) {
        this.dir = dir;
        this.owner = owner;
        this.disk = new SalvageDisk(dir, space);
        this.leftovers = new OrphanFiles(owner.nodeId(), drafts::contains);
        this.clock = clock;
    }

    public Path dir() {
        return dir;
    }

    public Owner owner() {
        return owner;
    }

    long nowMs() {
        return clock.getAsLong();
    }

    /**
     * Starts a salvage after checking the free space, and removes crash leftovers of the partition's earlier salvages.
     *
     * @param bytes measured size of the data to write
     * @throws SalvageException if it does not fit, or the folder is inside a log directory of a broker
     */
    public SalvageDraft open(SalvageSubject subject, long bytes) throws IOException {
        disk.refuseLogDir();
        Path folder = folder(subject);
        Durable.createFolder(dir, folder);
        leftovers.removeIn(folder);
        disk.require(bytes);
        Path file = claim(subject);
        try {
            return new SalvageDraft(this, disk, subject, file);
        } catch (IOException e) {
            drafts.remove(file);
            throw e;
        }
    }

    /** Names were validated when they were read, but this method does not rely on that to keep files inside the folder. */
    private Path folder(SalvageSubject subject) throws SalvageException {
        String mirror = subject.partition().mirror();
        if (!Names.isMirror(mirror) || !Names.isTopic(subject.topic())) {
            throw new SalvageException("mirror '" + Printable.line(mirror) + "' and topic '"
                    + Printable.line(subject.topic()) + "' do not form a valid directory name under " + dir);
        }
        return dir.resolve(mirror).resolve(subject.folder());
    }

    /** A truncation may be retried under the name of a complete salvage, which holds records that the new one lacks. */
    Path claim(SalvageSubject subject) throws SalvageException {
        Path folder = folder(subject);
        String name = subject.name();
        Path file = folder.resolve(name + DATA);
        for (int attempt = 2; Files.exists(file) || !drafts.add(file); attempt++) {
            file = folder.resolve(name + "-" + attempt + DATA);
        }
        return file;
    }

    /** A draft was sealed or abandoned. */
    void ended(Path file) {
        drafts.remove(file);
        try {
            leftovers.removeBeside(file);
        } catch (IOException e) {
            LOG.warn("failed to remove the remains of {}; the next salvage of its partition retries", file, e);
        }
    }

    /** Returns the name under which this node writes a file until it is complete. */
    Path draftOf(Path file) {
        return leftovers.draftOf(file);
    }

    static Path manifestOf(Path file) {
        return file.resolveSibling(file.getFileName() + SalvageManifest.SUFFIX);
    }

    static Path dataOf(Path manifest) {
        String name = manifest.getFileName().toString();
        return manifest.resolveSibling(name.substring(0, name.length() - SalvageManifest.SUFFIX.length()));
    }

    static String nameOf(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - DATA.length());
    }

    /** Returns this node's complete salvages that are currently on disk; incomplete ones are logged and omitted. */
    public List<SalvageManifest> list() throws IOException {
        return list(dir);
    }

    static Path folderOf(RecordValue.Salvage salvage) {
        return Objects.requireNonNull(Path.of(salvage.path()).getParent());
    }

    List<SalvageManifest> list(Path folder) throws IOException {
        return list(folder, manifest -> true);
    }

    private List<SalvageManifest> list(Path folder, Predicate<Path> wanted) throws IOException {
        List<SalvageManifest> found = new ArrayList<>();
        for (Path path : files(folder)) {
            if (path.toString().endsWith(MANIFEST) && wanted.test(path)) {
                SalvageManifest manifest = read(path);
                if (manifest != null) {
                    found.add(manifest);
                }
            }
        }
        return found;
    }

    /**
     * Deletes the salvages that a new one repeats, as after a truncation that was rejected and retried. The newest stays, because the
     * partition's state names it.
     */
    public void removeRepeated(SalvageManifest newest) {
        Path own = manifestOf(Path.of(newest.value().path()));
        String generation = newest.value().generation() + "-";
        Predicate<Path> candidate = manifest ->
                !manifest.equals(own) && manifest.getFileName().toString().startsWith(generation);
        try {
            for (SalvageManifest other : list(folderOf(newest.value()), candidate)) {
                if (!other.key().equals(newest.key()) && sameRecords(other.value(), newest.value())) {
                    delete(other);
                }
            }
        } catch (IOException e) {
            LOG.warn(
                    "failed to remove an earlier copy of {}; remove it with mirrorctl salvage prune",
                    newest.value().path(),
                    e);
        }
    }

    private static boolean sameRecords(RecordValue.Salvage one, RecordValue.Salvage two) {
        return one.topicId().equals(two.topicId())
                && one.generation() == two.generation()
                && one.fromOffset() == two.fromOffset()
                && one.endOffset() == two.endOffset()
                && one.bytes() == two.bytes()
                && one.crc32c() == two.crc32c();
    }

    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        // Files.walk may throw this if another thread deletes from the folder concurrently.
        try (Stream<Path> walk = Files.walk(folder, 3)) {
            return walk.filter(Files::isRegularFile).sorted().toList();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private @Nullable SalvageManifest read(Path manifest) {
        Path file = dataOf(manifest);
        try {
            if (!Files.exists(manifest)) {
                // Deleted since the folder was read.
                return null;
            }
            SalvageManifest said = SalvageManifest.parse(Files.readString(manifest));
            if (said.value().nodeId() != owner.nodeId()) {
                return null;
            }
            if (Files.size(file) != said.value().bytes()) {
                throw new IOException(file + " has " + Files.size(file) + " bytes, but its manifest specifies "
                        + said.value().bytes());
            }
            return new SalvageManifest(said.key(), at(said.value(), owner.host(), file.toString()));
        } catch (IOException e) {
            LOG.error("{} is not a complete salvage and is not listed: {}", file, e.toString());
            return null;
        }
    }

    /** Returns the same salvage with its current location and host name, which may have changed. */
    private static RecordValue.Salvage at(RecordValue.Salvage said, String host, String path) {
        return new RecordValue.Salvage(
                said.topic(),
                said.topicId(),
                said.partition(),
                said.generation(),
                said.leaderEpoch(),
                said.reason(),
                said.sourceClusterId(),
                said.fromOffset(),
                said.endOffset(),
                said.batches(),
                said.records(),
                said.bytes(),
                said.crc32c(),
                said.nodeId(),
                host,
                path,
                said.atMs(),
                said.origin());
    }

    /** Deletes a salvage that {@link #list} returned. A crash at any step leaves no incomplete salvage. */
    public void delete(SalvageManifest salvage) throws IOException {
        Path file = Path.of(salvage.value().path());
        Durable.rename(manifestOf(file), draftOf(manifestOf(file)));
        leftovers.removeBeside(file);
    }

    /** Removes the crash leftovers of all partitions. */
    public void removeLeftovers() throws IOException {
        for (Path path : files(dir)) {
            leftovers.removeIfLeft(path);
        }
    }
}
