// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads text files as editors and shells save them: UTF-8, UTF-16 or UTF-32, with or without a byte order mark, or
 * Windows-1252, which includes Latin-1. Stateless; methods that take a file or a stream block.
 */
public final class OperatorFiles {
    /** Size limit of a file that is read whole. */
    public static final int MAX_BYTES = 4 << 20;

    /** Limit of one line of a file that is streamed. */
    static final int MAX_LINE_CHARS = 8 << 20;

    static final String CHECK_PATH = "check that the path names the intended file";

    private static final String SAVE_AS_UTF_8 = "save the whole file as UTF-8 text";
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    /** Concatenating files leaves their byte order marks at the start of a line. */
    private static final Pattern INNER_MARK = Pattern.compile("(?<![^\\r\\n])\\x{FEFF}+");
    /** Text copied from a web page has no-break and zero-width spaces, which would become part of a key. */
    private static final String INVISIBLE = "\\x{A0}\\x{200B}\\x{202F}\\x{2060}\\x{FEFF}";

    private static final Pattern INDENT = Pattern.compile("(?<![^\\r\\n])[ \\t" + INVISIBLE + "]+");
    private static final Pattern IN_KEY = Pattern.compile("[" + INVISIBLE + "]");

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
     * @throws FileFormatException if the content is too large or is not text
     */
    public static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return text(bytes(in));
        }
    }

    /**
     * Decodes the content of a file, without byte order marks. Line endings are unchanged.
     *
     * @throws FileFormatException if the content is binary, or mixes UTF-16 with another encoding
     */
    public static String text(byte[] content) throws FileFormatException {
        Encoding encoding = Encoding.of(content);
        String text = encoding.charset().equals(StandardCharsets.UTF_8)
                ? byLine(content, encoding.markBytes())
                : wide(content, encoding);
        if (text.indexOf(0) >= 0) {
            throw new FileFormatException(
                    "the file contains NUL bytes: it is binary, or only part of it is UTF-16", SAVE_AS_UTF_8);
        }
        return INNER_MARK.matcher(text).replaceAll("");
    }

    /** Each line is decoded separately, so that a Latin-1 comment does not change a UTF-8 password on another line. */
    private static String byLine(byte[] content, int from) {
        CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        CharBuffer text = CharBuffer.allocate(content.length);
        int start = from;
        for (int end = from + 1; end <= content.length; end++) {
            if (end == content.length || content[end - 1] == '\n' || content[end - 1] == '\r') {
                int before = text.position();
                if (utf8.reset()
                        .decode(ByteBuffer.wrap(content, start, end - start), text, true)
                        .isError()) {
                    text.position(before).put(new String(content, start, end - start, WINDOWS_1252));
                }
                start = end;
            }
        }
        return text.flip().toString();
    }

    private static String wide(byte[] content, Encoding encoding) throws FileFormatException {
        int length = content.length;
        // A line that a shell appended to a UTF-16 file can decode without an error, and its setting would be lost.
        if (content[length - 1] == '\n' && content[length - 2] != 0) {
            throw mixed(encoding);
        }
        try {
            return encoding.charset()
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content, encoding.markBytes(), length - encoding.markBytes()))
                    .toString();
        } catch (CharacterCodingException e) {
            throw mixed(encoding);
        }
    }

    private static FileFormatException mixed(Encoding encoding) {
        return new FileFormatException(
                "the file starts as " + encoding.charset() + " but is truncated or continues in another encoding",
                SAVE_AS_UTF_8);
    }

    /**
     * Parses text in the syntax of {@link Properties}. The last value of a key wins.
     *
     * @return a new, modifiable map, sorted by key
     * @throws FileFormatException if a Unicode escape is malformed
     */
    public static Map<String, String> properties(String text) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(INDENT.matcher(text).replaceAll("")));
        } catch (IllegalArgumentException e) {
            throw new FileFormatException(
                    "the file contains \\u without four hexadecimal digits, as in a Windows path",
                    "write each backslash as \\\\, or use / in paths");
        }
        Map<String, String> values = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            values.put(IN_KEY.matcher(key).replaceAll(""), properties.getProperty(key));
        }
        return values;
    }

    /**
     * Streams Unicode text of any size. Closing the reader closes the stream.
     *
     * @return a reader that throws {@link FileFormatException} on malformed input and on a line above 8 MiB
     */
    public static Reader stream(InputStream in) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in, Encoding.HEAD_BYTES);
        byte[] head = bytes.readNBytes(Encoding.HEAD_BYTES);
        Encoding encoding = Encoding.of(head);
        bytes.unread(head, encoding.markBytes(), head.length - encoding.markBytes());
        return new BoundedLines(new InputStreamReader(bytes, encoding.charset().newDecoder()));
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
