// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Collectors;

/** A folder of source profiles with files as an operator writes them. */
record ProfileFolder(Path dir) {
    static final String HOST = "host-1";

    SourceProfiles profiles() {
        return new SourceProfiles(dir, false, HOST);
    }

    /** Writes the profile "west". */
    Path write(Map<String, String> keys) {
        String text = keys.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue() + "\n")
                .collect(Collectors.joining());
        return file("west.properties", text, "rw-r-----");
    }

    /** Writes a file with a credential and returns its path. */
    String secret(String name, String content) {
        return file(name, content, "rw-r-----").toString();
    }

    Path file(String name, String content, String permissions) {
        try {
            Path file = Files.writeString(dir.resolve(name), content);
            return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static SourceSettings west() {
        return settings(Map.of("source.profile", "west"));
    }

    static SourceSettings settings(Map<String, String> config) {
        try {
            return MirrorSettings.parse(config).source();
        } catch (SettingsException e) {
            throw new AssertionError(e);
        }
    }
}
