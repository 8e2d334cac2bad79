// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The two directories that a setup writes. Immutable.
 *
 * @param out for review and version control, as the operator wrote it
 * @param secrets outside {@code out}
 */
public record Layout(Path out, Path secrets) {
    static final String MIRRORS = "mirrors.yaml";
    static final String OPERATOR_CLUSTERS = "clusters.properties";
    static final String RECOVERY_CLUSTERS = "recovery-clusters.properties";

    /**
     * Checks the directories, and creates nothing.
     *
     * @param secrets by default, a sibling of {@code out} with the suffix {@code -secrets}
     * @throws io.kmirrord.cli.base.io.CliException BAD_SETUP
     */
    public static Layout of(Path out, Optional<Path> secrets) {
        Path real = real(out);
        Path typed = out.normalize().toString().isEmpty() ? Path.of(".") : out.normalize();
        boolean named = real.getFileName() != null && real.getFileName().equals(typed.getFileName());
        Layout layout =
                new Layout(typed, secrets.map(Path::normalize).orElse(Path.of((named ? typed : real) + "-secrets")));
        if (real(layout.secrets).startsWith(real) || real.startsWith(real(layout.secrets))) {
            throw CliError.BAD_SETUP.with(
                    "the secrets in " + layout.secrets + " and the other files in " + typed,
                    "directories for --secrets and --out of which neither contains the other");
        }
        if (!Printable.line(real + " " + real(layout.secrets)).equals(real + " " + real(layout.secrets))) {
            throw CliError.BAD_SETUP.with(
                    "the directory " + Printable.line(real.toString()), "paths of printable characters");
        }
        return layout;
    }

    /** Resolves the symbolic links of the part that exists. */
    static Path real(Path path) {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        try {
            return Files.exists(absolute) || parent == null
                    ? absolute.toRealPath()
                    : real(parent).resolve(absolute.getFileName()).normalize();
        } catch (IOException e) {
            throw CliError.BAD_FILE.with(path, e.toString());
        }
    }

    /** Returns the secrets relative to the other directory, so that both can be copied to another host. */
    String secretsFromOut() {
        return real(out).relativize(real(secrets)).toString();
    }

    /** Returns the line that sets {@code secrets} in a script of a cluster's directory. */
    String secretsVariable() {
        return "secrets=${KMIRRORD_SECRETS:-$(dirname \"$0\")/../" + Commands.word(secretsFromOut()) + "}\n";
    }

    /** Returns a file of {@link #out} as a word of a command. */
    String word(String file) {
        return Commands.word((out.toString().startsWith("-") ? "./" : "") + out + "/" + file);
    }
}
