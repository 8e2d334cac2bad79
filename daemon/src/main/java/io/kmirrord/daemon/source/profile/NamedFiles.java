// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.SettingsReader;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the files that a profile's settings name. Problems are recorded with the settings, and never include a secret.
 *
 * @param inline secrets that the profile itself contains, by the key that would name their file
 */
record NamedFiles(SettingsReader keys, TrustedFiles files, Map<String, String> inline) {

    /** Returns a secret of one line, such as a password; empty if it is not set or its file cannot be read. */
    String line(String key) {
        return line(key, files::line);
    }

    /** As {@link #line(String)}, and accepts an empty file. */
    String lineOrEmpty(String key) {
        return line(key, file -> files.line(file, true));
    }

    private String line(String key, Function<Path, String> reader) {
        String secret = inline.get(key);
        if (secret == null) {
            return keys.optional(key, "", text -> at(text, reader));
        }
        if (keys.isSet(key)) {
            keys.problem(key, key + " is set, and the profile also contains that secret inline; remove one of them");
        }
        return secret;
    }

    /** As {@link #line}, for a required setting. */
    String requiredLine(String key) {
        return inline.containsKey(key) ? line(key) : keys.required(key, "", text -> at(text, files::line));
    }

    /**
     * Passes on the path of a file that Kafka's classes read directly, if it is set and can be read.
     *
     * @param secret whether it holds a credential
     */
    void path(String key, boolean secret, Consumer<String> user) {
        String path = keys.optional(key, "", text -> checked(text, secret));
        if (!path.isEmpty()) {
            user.accept(path);
        }
    }

    /** Returns the path of a required credential file. */
    String requiredPath(String key) {
        return keys.required(key, "", text -> checked(text, true));
    }

    /** As {@link #requiredPath}, for a file that is read again at every authentication. */
    String requiredToken(String key) {
        return keys.required(
                key,
                "",
                text -> at(text, path -> {
                    files.check(path, true);
                    return text;
                }));
    }

    private String checked(String text, boolean secret) {
        return at(text, path -> {
            files.read(path, secret);
            return path.toString();
        });
    }

    /** A secret can start with a slash, as one in 64 does in Base64. */
    @SuppressWarnings("UnusedException") // Its message quotes the path.
    private static String at(String text, Function<Path, String> reader) {
        Path path = path(text);
        try {
            return reader.apply(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Withheld.path(String.valueOf(e.getMessage()), path));
        }
    }

    /** An invalid value is not quoted, because the operator may have entered the password itself. */
    private static Path path(String text) {
        if (!text.startsWith("/") || text.indexOf(0) >= 0) {
            throw new IllegalArgumentException(
                    "the value is not an absolute path; specify the path of a file, starting with /");
        }
        return Path.of(text);
    }

    /** Reports settings that have no effect, because the operator expects them to have one. */
    void unused(Collection<String> names, String why) {
        for (String name : names) {
            if (keys.isSet(name)) {
                keys.problem(name, name + " is set but has no effect: " + why);
            } else if (inline.containsKey(name)) {
                keys.problem(name, "the inline " + name.replace(".file", "") + " has no effect: " + why);
            }
        }
    }

    /** Omits the inline secrets. */
    @Override
    public String toString() {
        return "NamedFiles" + inline.keySet();
    }
}
