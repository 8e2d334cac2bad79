// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.io;

import io.kmirrord.bridge.files.OperatorFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Reads the properties files of Kafka's clients. Stateless; blocks. */
public final class ClientFiles {
    private ClientFiles() {}

    /**
     * Returns the values that Kafka's tools get, which read every byte as one character of ISO 8859-1. Also accepts the files that only
     * {@link OperatorFiles} can read, such as those in UTF-16.
     */
    public static Map<String, String> read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = OperatorFiles.bytes(in);
        }
        Map<String, String> values = OperatorFiles.properties(OperatorFiles.text(content));
        if (!values.values().stream().allMatch(ClientFiles::isAscii) && !isWide(content)) {
            Properties ofKafka = new Properties();
            ofKafka.load(new ByteArrayInputStream(content));
            values.replaceAll((key, value) -> isAscii(value) ? value : ofKafka.getProperty(key, value));
        }
        return values;
    }

    /** Returns whether every encoding of a text means the same to Kafka's tools. */
    public static boolean isAscii(String text) {
        return text.chars().allMatch(character -> character < 0x80);
    }

    private static boolean isWide(byte[] content) {
        for (byte next : content) {
            if (next == 0) {
                return true;
            }
        }
        return false;
    }
}
