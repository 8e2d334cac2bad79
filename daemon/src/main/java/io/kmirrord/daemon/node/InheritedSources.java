// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.SourcesConfig;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.files.Durable;
import io.kmirrord.statetopic.reader.TopicMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps mirrors running that were created before source profiles existed, without letting a writer of the state topic choose
 * where a daemon connects. The first start of this release decides once which addresses the host inherits, and stores the
 * result in {@code data.dir}. Later starts only read that file, so a record that is forged afterwards gains nothing.
 *
 * <p>The addresses in the state topic are inherited only if an earlier daemon on this host already trusted them:
 *
 * <ol>
 *   <li>{@code data.dir} shows that a daemon has opened this state topic before, so this is no fresh install;
 *   <li>the host has no source profile and does not set {@code sources.unlisted.allowed}, so a release that knows profiles
 *       could not have replicated anything here;
 *   <li>the metadata log has a MIRRORING fence of such a mirror, which a daemon only writes for a source that it accepts;
 *   <li>no mirror uses a profile, so the fence is not that of a cluster in which only this host lacks the profiles.
 * </ol>
 *
 * <p>A writer of the state topic cannot produce the first three. All methods block on files.
 */
public final class InheritedSources {
    private static final Logger LOG = LoggerFactory.getLogger(InheritedSources.class);
    private static final String HEADER = "# Mirrors that may keep naming their source by address, one per line:"
            + " MIRROR BOOTSTRAP_SERVERS [ADDRESS_MAP]\n# Read at startup. Remove lines to revoke them, but keep the file.\n";

    private final SourcesConfig sources;
    private final Path dataDir;
    private final Path topicMemory;
    private final Path file;

    public InheritedSources(SourcesConfig sources, Path dataDir, String clusterId, String stateTopic) {
        this.sources = sources;
        this.dataDir = dataDir;
        topicMemory = new TopicMemory(dataDir, clusterId, stateTopic).file();
        file = topicMemory.resolveSibling(stateTopic + ".inherited-sources");
    }

    /**
     * Stores that nothing is inherited if the host's own files show it. Must precede opening the state topic, which creates the
     * evidence of an earlier daemon: a fresh install that is killed in between must not look like an upgrade.
     *
     * @throws UncheckedIOException if a fresh install cannot write to {@code data.dir}
     */
    public void beforeOpening() {
        if (Files.exists(file)) {
            return;
        }
        if (!Files.exists(topicMemory)) {
            store(List.of());
        } else if (sources.unlistedSet() || profiles() == Profiles.PRESENT) {
            storeOrWarn(List.of());
        }
    }

    /**
     * Returns the addresses that this daemon connects to, and decides what is inherited if that is still open.
     *
     * @param mirrors supplies {@link #configs} of the state topic
     * @param bridge supplies all fences of the metadata log
     * @throws UncheckedIOException if the file cannot be read
     * @throws IllegalStateException if the broker has not loaded the metadata log yet; the caller retries
     */
    public AllowedAddresses allowed(
            Supplier<Map<String, Map<String, String>>> mirrors, Supplier<Response.Description> bridge) {
        if (sources.unlistedSet()) {
            return sources.unlistedAllowed() ? AllowedAddresses.ALL : AllowedAddresses.NONE;
        }
        if (!Files.exists(file)) {
            Profiles profiles = profiles();
            if (profiles == Profiles.UNKNOWN) {
                return AllowedAddresses.NONE;
            }
            List<String> entries = profiles == Profiles.PRESENT ? List.of() : inherited(mirrors.get(), bridge);
            storeOrWarn(entries);
            return new AllowedAddresses(entries);
        }
        try {
            return new AllowedAddresses(Files.readAllLines(file).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList());
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Returns the settings of each mirror, by name. */
    public static Map<String, Map<String, String>> configs(StateView view) {
        Map<String, Map<String, String>> configs = new TreeMap<>();
        view.mirrors().forEach(name -> view.mirror(name).ifPresent(mirror -> configs.put(name, mirror.config())));
        return configs;
    }

    private static List<String> inherited(
            Map<String, Map<String, String>> mirrors, Supplier<Response.Description> bridge) {
        if (mirrors.isEmpty()
                || mirrors.values().stream().anyMatch(config -> config.containsKey(SourceSettings.PROFILE))) {
            return List.of();
        }
        Response.Description metadata = bridge.get();
        if (metadata.viewOffset() < 0) {
            throw new IllegalStateException("the broker has not loaded the fences from the metadata log yet");
        }
        if (metadata.fences().values().stream()
                .noneMatch(fence -> mirrors.containsKey(fence.mirror()) && replicates(fence))) {
            return List.of();
        }
        return mirrors.entrySet().stream()
                .flatMap(mirror -> AllowedAddresses.entry(mirror.getKey(), mirror.getValue()).stream())
                .toList();
    }

    private static boolean replicates(Fence fence) {
        return fence.phase() == Phase.MIRRORING || fence.exceptions().containsValue(Phase.MIRRORING);
    }

    private enum Profiles {
        ABSENT,
        PRESENT,
        /** Nothing is inherited and nothing is stored, so that a restart with corrected permissions decides. */
        UNKNOWN
    }

    private Profiles profiles() {
        if (Files.notExists(sources.dir())) {
            return Profiles.ABSENT;
        }
        try (Stream<Path> files = Files.list(sources.dir())) {
            return files.anyMatch(each -> each.toString().endsWith(".properties")) ? Profiles.PRESENT : Profiles.ABSENT;
        } catch (IOException e) {
            LOG.warn(
                    "Cannot list sources.dir {}, so no source address is inherited: {}. Make it a readable directory, then restart the daemon",
                    sources.dir(),
                    e.toString());
            return Profiles.UNKNOWN;
        }
    }

    /** A full disk must not keep an upgraded daemon from replicating or failing over. */
    private void storeOrWarn(List<String> entries) {
        try {
            store(entries);
        } catch (UncheckedIOException e) {
            LOG.warn(
                    "The inherited source addresses {} were not stored, so the next start decides again: {}",
                    entries,
                    e.getMessage());
        }
    }

    private void store(List<String> entries) {
        Path folder = file.resolveSibling("");
        try {
            Durable.createFolder(dataDir, folder);
            // Daemons of one host may share data.dir.
            Path written = Files.createTempFile(folder, "inherited-sources", ".tmp");
            try {
                Durable.write(
                        written,
                        HEADER + entries.stream().map(entry -> entry + "\n").collect(Collectors.joining()));
                Durable.rename(written, file);
            } finally {
                Files.deleteIfExists(written);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        if (!entries.isEmpty()) {
            LOG.info("Recorded the source addresses of existing mirrors in {}: {}", file, entries);
        }
    }

    private UncheckedIOException unusable(IOException cause) {
        return new UncheckedIOException(
                "cannot use " + file + ": " + cause
                        + ". Give the daemon's user read and write access to its folder, or set another data.dir",
                cause);
    }
}
