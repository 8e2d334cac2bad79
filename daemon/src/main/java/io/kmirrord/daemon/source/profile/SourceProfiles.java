// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.security.ClientCertificate;
import io.kmirrord.protocol.security.KafkaSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source profiles of this host. A loaded profile stays in effect when its files become unusable, so that mirroring continues.
 * Thread-safe; blocks while it reads files.
 */
public final class SourceProfiles {
    private static final Logger LOG = LoggerFactory.getLogger(SourceProfiles.class);

    private static final int REPLACED_S = 60;

    private final Path dir;
    private final boolean unlistedAllowed;
    private final String host;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /**
     * Last contents of the files.
     *
     * @param profile the last one that could be used, null if there was none
     * @param problem why the files cannot be used now, empty if they can
     * @param stamps of every file that was read for it, or could not be
     */
    private record Known(@Nullable SourceProfile profile, String problem, Map<Path, String> stamps) {}

    /**
     * Reads nothing yet.
     *
     * @param dir folder of the files NAME.properties
     * @param unlistedAllowed whether mirrors may name sources by their addresses
     * @param host name of this host, for operators
     */
    public SourceProfiles(Path dir, boolean unlistedAllowed, String host) {
        this.dir = dir;
        this.unlistedAllowed = unlistedAllowed;
        this.host = host;
    }

    /**
     * Returns the profile of a mirror's source.
     *
     * @throws ProfileException when this host has none that can be used
     * @throws IllegalArgumentException when the mirror's own settings cannot be used
     */
    public SourceProfile of(SourceSettings source) throws ProfileException {
        if (source.profile().isEmpty()) {
            return unlisted(source);
        }
        Known found = read(source.profile());
        if (found.profile() == null) {
            throw new ProfileException(source.profile(), found.problem());
        }
        return found.profile();
    }

    /**
     * Returns the names of all profiles, whether or not a mirror uses them.
     *
     * @throws IOException if the directory exists and cannot be listed
     */
    public List<String> names() throws IOException {
        if (Files.notExists(dir)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(dir)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(".properties"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .sorted()
                    .toList();
        }
    }

    private SourceProfile unlisted(SourceSettings source) throws ProfileException {
        if (!unlistedAllowed) {
            throw new ProfileException(rejection("MIRROR", source));
        }
        return SourceProfile.unlisted(source);
    }

    /** Returns why this host does not connect to a source that is named by address, and what the operator can do. */
    public String rejection(String mirror, SourceSettings source) {
        return "the source is named by its address, " + String.join(",", source.bootstrap())
                + ", which the daemon on host " + host + " does not allow. " + migration(mirror, source);
    }

    /** Returns the steps that move a mirror from an address to a profile. */
    public String migration(String mirror, SourceSettings source) {
        boolean mapped = !source.addressMap().isEmpty();
        return "To use a source profile, write bootstrap.servers=" + String.join(",", source.bootstrap())
                + (mapped ? " and address.map=" + source.addressMap() : "") + " to "
                + dir.resolve("NAME.properties") + " on the host of every node, then run `mirrorctl config " + mirror
                + " --unset source.bootstrap.servers" + (mapped ? " --unset source.address.map" : "")
                + " --set source.profile=NAME`";
    }

    private synchronized Known read(String name) {
        Known before = known.get(name);
        if (before != null && TrustedFiles.areUnchanged(before.stamps())) {
            return before;
        }
        SourceProfile good = before == null ? null : before.profile();
        Path file = dir.resolve(name + ".properties");
        String where = file + " on host " + host;
        TrustedFiles files = new TrustedFiles();
        Known now;
        try {
            files.check(dir, false);
            now = new Known(replaced(good, new ProfileFile(file, files, where).read()), "", files.stamps());
        } catch (SettingsException | IllegalArgumentException e) {
            String problem = "cannot be used, see " + where + ": "
                    + String.valueOf(e.getMessage()).replace("\n", "; ")
                    + (good == null ? "" : ". What was read before stays in force until the daemon restarts");
            now = new Known(good, problem, files.stamps());
        }
        if (!now.problem().isEmpty() && (before == null || !now.problem().equals(before.problem()))) {
            LOG.warn("source profile '{}' {}", name, now.problem());
        }
        known.put(name, now);
        return now;
    }

    /** Returns the profile that takes effect: the previous one if only a token or file timestamps changed. */
    private static SourceProfile replaced(@Nullable SourceProfile before, SourceProfile read) {
        if (before == null) {
            return read;
        }
        boolean same = before.digest().equals(read.digest());
        if (same) {
            close(read);
            if ("OAUTHBEARER".equals(before.security().get("sasl.mechanism"))) {
                // There may be a new token: clients read it directly, so it is not part of the digest.
                before.login().backoff().reset();
            }
        } else {
            // Its users create new clients as soon as the digests are compared.
            CompletableFuture.delayedExecutor(REPLACED_S, TimeUnit.SECONDS).execute(() -> close(before));
        }
        return same ? before : read;
    }

    private static void close(SourceProfile profile) {
        if (profile.login() instanceof KafkaSecurity login) {
            login.close();
        }
    }

    /**
     * Reloads the profiles that changed on disk.
     *
     * @return the digests of all profiles that were requested and can be used, by name
     */
    public synchronized Map<String, String> digests() {
        Map<String, String> digests = new TreeMap<>();
        for (String name : List.copyOf(known.keySet())) {
            SourceProfile profile = read(name).profile();
            if (profile != null) {
                digests.put(name, profile.digest());
            }
        }
        return digests;
    }

    /** Returns the client certificates of profiles that were requested, by name. Does not block. */
    public Map<String, ClientCertificate> certificates() {
        Map<String, ClientCertificate> certificates = new TreeMap<>();
        known.forEach((name, one) -> {
            SourceProfile profile = one.profile();
            if (profile != null && profile.login() instanceof KafkaSecurity login) {
                login.certificate().ifPresent(certificate -> certificates.put(name, certificate));
            }
        });
        return certificates;
    }

    /** Returns the problems with the files of requested profiles, by name. Does not block. */
    public Map<String, String> problems() {
        Map<String, String> problems = new TreeMap<>();
        known.forEach((name, one) -> {
            if (!one.problem().isEmpty()) {
                problems.put(name, one.problem());
            }
        });
        return problems;
    }
}
