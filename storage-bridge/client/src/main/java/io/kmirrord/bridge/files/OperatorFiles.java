// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads text files in UTF-8, with any line endings, and with or without a byte order mark. Stateless; methods that take a file or a
 * stream block.
 */
public final class OperatorFiles {
    /** Size limit of a file that is read whole. */
    public static final int MAX_BYTES = 4 << 20;

    /** Limit of one line of a file that is streamed. */
    static final int MAX_LINE_CHARS = 8 << 20;

    static final String CHECK_PATH = "check that the path names the intended file";

    static final String SAVE_AS_UTF_8 = "save the whole file as UTF-8 text";

    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final Pattern NUL = Pattern.compile("\\x00");
    /** The decoder's replacement for bytes that are not valid. */
    private static final Pattern MALFORMED = Pattern.compile("\\x{FFFD}");
    /** Text copied from a web page has no-break and zero-width spaces. In a key, they would silently disable the setting. */
    private static final Pattern INVISIBLE_IN_KEY = Pattern.compile("^[^#!=:]*[\\p{Z}\\p{Cc}\\p{Cf}&&\\S]");

    private OperatorFiles() {}

    /**
     * Reads a stream to its end, and does not close it.
     *
     * @throws FileFormatException above {@link #MAX_BYTES}, also for an endless stream
     */
    public static byte[] bytes(InputStream in) throws IOException {
        byte[] content = in.readNBytes(MAX_BYTES + 1);
        if (content.length > MAX_BYTES) {
            throw new FileFormatException(
                    "the file is larger than the limit of " + (MAX_BYTES >> 20) + " MiB", CHECK_PATH);
        }
        return content;
    }

    /**
     * Reads a file, a pipe or a device.
     *
     * @throws FileFormatException if the content is too large or is not UTF-8 text
     */
    public static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return text(bytes(in), UTF_8);
        }
    }

    /**
     * Decodes the content of a file, without byte order marks. Line endings are unchanged.
     *
     * @throws FileFormatException if the content is not text in that charset
     */
    public static String text(byte[] content, Charset charset) throws FileFormatException {
        String text = decode(content, charset);
        reject(text, MALFORMED, "is not valid " + charset, SAVE_AS_UTF_8);
        return text;
    }

    private static String decode(byte[] content, Charset charset) throws FileFormatException {
        String mark = new String(String.valueOf(BYTE_ORDER_MARK).getBytes(UTF_8), charset);
        String text = new String(content, charset).replace(mark, "");
        reject(text, NUL, "contains NUL bytes, as in UTF-16 or a binary file", SAVE_AS_UTF_8);
        return text;
    }

    private static void reject(String text, Pattern fault, String reason, String remedy) throws FileFormatException {
        Iterator<String> lines = text.lines().iterator();
        for (int line = 1; lines.hasNext(); line++) {
            if (fault.matcher(lines.next()).find()) {
                throw new FileFormatException("line " + line + " " + reason, remedy);
            }
        }
    }

    /** Reads a file of {@link #properties(byte[], Charset) properties} in UTF-8. */
    public static Map<String, String> properties(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return properties(bytes(in), UTF_8);
        }
    }

    /**
     * Decodes and {@link #properties(String) parses} a file. A comment in another charset changes nothing, so it stops no broker or daemon.
     *
     * @throws FileFormatException if a key or a value is not text in that charset
     */
    public static Map<String, String> properties(byte[] content, Charset charset) throws IOException {
        String text = decode(content, charset);
        Map<String, String> values = properties(text);
        if (MALFORMED.matcher(values.toString()).find()) {
            reject(text, MALFORMED, "is not valid " + charset, SAVE_AS_UTF_8);
        }
        return values;
    }

    /**
     * Parses text in the syntax of {@link Properties}. The last value of a key wins.
     *
     * @return a new, modifiable map, sorted by key
     * @throws FileFormatException if a Unicode escape is malformed, or a key has an invisible character
     */
    public static Map<String, String> properties(String text) throws IOException {
        reject(
                text,
                INVISIBLE_IN_KEY,
                "has an invisible character, such as a no-break space, in or before its key",
                "type the start of that line again");
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new FileFormatException(
                    "the file contains \\u without four hexadecimal digits, as in a Windows path",
                    "write each backslash as \\\\, or use / in paths");
        }
        Map<String, String> values = new TreeMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }

    /**
     * Streams text of any size. Closing the reader closes the stream.
     *
     * @return a reader that throws {@link FileFormatException} on malformed input and on a line above 8 MiB
     */
    public static Reader stream(InputStream in) throws IOException {
        Reader text = new BufferedReader(new BoundedLines(new InputStreamReader(in, UTF_8.newDecoder())));
        text.mark(1);
        if (text.read() != BYTE_ORDER_MARK) {
            text.reset();
        }
        return text;
    }

    /** Returns the message for a file that could not be read: its name, the cause and what to do. */
    public static String explain(Path file, IOException failure) {
        String cause;
        if (failure instanceof FileFormatException) {
            cause = String.valueOf(failure.getMessage());
        } else if (failure instanceof NoSuchFileException) {
            cause = "the file does not exist; create it or correct the path";
        } else if (failure instanceof AccessDeniedException) {
            cause = "permission denied; grant the user of this process read access to the file and its directory";
        } else {
            cause = failure.getMessage() + "; " + CHECK_PATH;
        }
        return "cannot read " + file + ": " + cause;
    }
}
