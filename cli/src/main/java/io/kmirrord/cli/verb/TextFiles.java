// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads text files. Stateless. */
final class TextFiles {
    private TextFiles() {}

    interface Reading<T> {
        T run() throws IOException;
    }

    /**
     * Reads a file, UTF-8.
     *
     * @param file {@code -} for stdin
     * @throws io.kmirrord.cli.io.CliException BAD_FILE, FILE_DENIED
     */
    static String read(String file) {
        return read(file, () -> {
            var bytes = file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        });
    }

    /** As {@link #read(String)}, for whatever the function makes of the file. */
    static <T> T read(Object file, Reading<T> reading) {
        try {
            return reading.run();
        } catch (NoSuchFileException e) {
            throw CliError.BAD_FILE.with(file, "there is none");
        } catch (AccessDeniedException e) {
            throw CliError.FILE_DENIED.with(file);
        } catch (IOException | IllegalArgumentException e) {
            throw CliError.BAD_FILE.with(file, String.valueOf(e));
        }
    }
}
