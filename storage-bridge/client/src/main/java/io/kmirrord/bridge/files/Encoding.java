// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The Unicode encoding of a file, detected from its first bytes. Immutable.
 *
 * @param markBytes length of the byte order mark, 0 if there is none
 */
record Encoding(Charset charset, int markBytes) {
    /** Number of bytes that {@link #of} examines. */
    static final int HEAD_BYTES = 4;

    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");
    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    /** In a pattern of bytes: any byte but zero. */
    private static final int TEXT = -1;

    /** Without a byte order mark, the zero bytes of the first character identify the encoding, as in YAML 1.2. */
    static Encoding of(byte[] head) {
        if (startsWith(head, 0xEF, 0xBB, 0xBF)) {
            return new Encoding(StandardCharsets.UTF_8, 3);
        } else if (startsWith(head, 0xFF, 0xFE, 0, 0)) {
            return new Encoding(UTF_32LE, 4);
        } else if (startsWith(head, 0, 0, 0xFE, 0xFF)) {
            return new Encoding(UTF_32BE, 4);
        } else if (startsWith(head, 0xFF, 0xFE)) {
            return new Encoding(StandardCharsets.UTF_16LE, 2);
        } else if (startsWith(head, 0xFE, 0xFF)) {
            return new Encoding(StandardCharsets.UTF_16BE, 2);
        } else if (startsWith(head, TEXT, 0, 0, 0)) {
            return new Encoding(UTF_32LE, 0);
        } else if (startsWith(head, 0, 0, 0, TEXT)) {
            return new Encoding(UTF_32BE, 0);
        } else if (startsWith(head, TEXT, 0)) {
            return new Encoding(StandardCharsets.UTF_16LE, 0);
        }
        return new Encoding(startsWith(head, 0, TEXT) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8, 0);
    }

    private static boolean startsWith(byte[] head, int... pattern) {
        if (head.length < pattern.length) {
            return false;
        }
        for (int i = 0; i < pattern.length; i++) {
            if (pattern[i] == TEXT ? head[i] == 0 : Byte.toUnsignedInt(head[i]) != pattern[i]) {
                return false;
            }
        }
        return true;
    }
}
