// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.bridge.files.FileFormatException;
import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.io.CliError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads text files. Stateless. */
public final class TextFiles {
    private TextFiles() {}

    public interface Reading<T> {
        T run() throws IOException;
    }

    /**
     * Reads a file.
     *
     * @param file {@code -} for stdin
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, FILE_DENIED
     */
    public static String read(String file) {
        return read(
                file,
                () -> file.equals("-")
                        ? OperatorFiles.text(OperatorFiles.bytes(System.in), StandardCharsets.UTF_8)
                        : OperatorFiles.text(Path.of(file)));
    }

    /** Like {@link #read(String)}, but returns the result of the function that reads the file. */
    public static <T> T read(Object file, Reading<T> reading) {
        try {
            return reading.run();
        } catch (NoSuchFileException e) {
            throw CliError.BAD_FILE.withRemedy("check the path, then retry", file, "the file does not exist");
        } catch (AccessDeniedException e) {
            throw CliError.FILE_DENIED.with(file);
        } catch (FileFormatException e) {
            throw CliError.BAD_FILE.withRemedy(e.remedy(), file, e.reason());
        } catch (IOException | IllegalArgumentException e) {
            throw CliError.BAD_FILE.with(file, e.getMessage());
        }
    }
}
