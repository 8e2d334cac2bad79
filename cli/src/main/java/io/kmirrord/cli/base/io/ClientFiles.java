// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.bridge.files.OperatorFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the properties files of Kafka's clients. Stateless; blocks. */
public final class ClientFiles {
    private static final Pattern KEY_OPTION = Pattern.compile("(?<=keyTab=\"|keystore[.]location=\")[^\"]+");

    private ClientFiles() {}

    /**
     * Returns the values that Kafka's tools get, which read every byte as one character of ISO 8859-1. Unlike them, it does not lose the
     * first setting to a byte order mark.
     */
    public static Map<String, String> read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return OperatorFiles.properties(OperatorFiles.bytes(in), StandardCharsets.ISO_8859_1);
        }
    }

    /**
     * Like {@link #read}, for a file that may have been copied to another host together with its key. Kafka needs an absolute path to find
     * the key from every directory. If that path is unreadable, {@code NAME.properties} uses the key {@code NAME.EXTENSION} beside it.
     */
    public static Map<String, String> readWithKey(Path file) throws IOException {
        Map<String, String> values = read(file);
        values.computeIfPresent(
                "ssl.keystore.location",
                (_, path) -> copy(file, path).map(Path::toString).orElse(path));
        values.computeIfPresent(
                "sasl.jaas.config",
                (_, jaas) -> KEY_OPTION
                        .matcher(jaas)
                        .replaceAll(path -> Matcher.quoteReplacement(
                                copy(file, path.group()).map(Path::toString).orElse(path.group()))));
        values.computeIfPresent(
                "sasl.oauthbearer.token.endpoint.url",
                (_, url) -> url.startsWith("file:///")
                        ? copy(file, url.substring("file://".length()).replace("%20", " "))
                                .map(token -> token.toUri().toString())
                                .orElse(url)
                        : url);
        return values;
    }

    private static Optional<Path> copy(Path clientFile, String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String owner = name.substring(0, name.lastIndexOf('.') + 1) + "properties";
        if (!path.startsWith("/")
                || !owner.equals(String.valueOf(clientFile.getFileName()))
                || new File(path).canRead()) {
            return Optional.empty();
        }
        return Optional.of(new File(clientFile.toAbsolutePath().toFile().getParentFile(), name))
                .filter(File::canRead)
                .map(File::toPath);
    }

    /** Returns whether every encoding of a text means the same to Kafka's tools. */
    public static boolean isAscii(String text) {
        return text.chars().allMatch(character -> character < 0x80);
    }
}
