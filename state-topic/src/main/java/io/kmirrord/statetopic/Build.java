// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Version and commit of a program, as a daemon reports them in its heartbeat. Immutable.
 *
 * @param commit 12 hex digits, followed by {@code -dirty} for a modified source tree, or {@code unknown}
 */
public record Build(String version, String commit) {
    private static final String UNKNOWN = "unknown";
    private static final String RESOURCE = "/io/kmirrord/commit.txt";

    /**
     * Returns the build of this program. The commit is unknown if the build-info jar is not on the class path.
     *
     * @throws UncheckedIOException if that jar cannot be read
     */
    public static Build running(String version) {
        try (InputStream in = Build.class.getResourceAsStream(RESOURCE)) {
            return new Build(
                    version, in == null ? UNKNOWN : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + RESOURCE + " from the class path", e);
        }
    }

    /** Parses {@link #text}. Accepts any string. */
    public static Build parse(String text) {
        int plus = text.lastIndexOf('+');
        return plus < 0 ? new Build(text, UNKNOWN) : new Build(text.substring(0, plus), text.substring(plus + 1));
    }

    /** Returns {@code VERSION+COMMIT} as in Semantic Versioning, or only the version if the commit is unknown. */
    public String text() {
        return commit.equals(UNKNOWN) ? version : version + "+" + commit;
    }
}
