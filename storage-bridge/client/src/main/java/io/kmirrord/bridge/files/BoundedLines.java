// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;

/** Fails on binary content, and on a line above the limit, so that reading line by line needs bounded memory. Confined to one thread. */
final class BoundedLines extends Reader {
    private final Reader in;
    private int lineLength;

    BoundedLines(Reader in) {
        this.in = in;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int count;
        try {
            count = in.read(buffer, offset, length);
        } catch (CharacterCodingException e) {
            throw notUtf8();
        }
        for (int i = offset; i < offset + count; i++) {
            if (buffer[i] == 0) {
                throw notUtf8();
            }
            lineLength = buffer[i] == '\n' || buffer[i] == '\r' ? 0 : lineLength + 1;
            if (lineLength > OperatorFiles.MAX_LINE_CHARS) {
                throw new FileFormatException(
                        "a line is longer than the limit of " + (OperatorFiles.MAX_LINE_CHARS >> 20) + " MiB",
                        OperatorFiles.CHECK_PATH);
            }
        }
        return count;
    }

    private static FileFormatException notUtf8() {
        return new FileFormatException(
                "the file is not UTF-8 text, but perhaps UTF-16 or binary", OperatorFiles.SAVE_AS_UTF_8);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
