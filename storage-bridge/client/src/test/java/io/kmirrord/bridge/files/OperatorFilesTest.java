// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OperatorFilesTest {
    private static final String MARK = "\uFEFF";
    private static final String TEXT = "security.protocol=SSL\n# Zürich\nname=Zoë €\n";
    private static final Map<String, String> VALUES = Map.of("security.protocol", "SSL", "name", "Zoë €");

    private static Map<String, String> read(byte[]... parts) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        return OperatorFiles.properties(content.toByteArray(), UTF_8);
    }

    private static List<String> streamed(byte[] content) throws IOException {
        StringWriter text = new StringWriter();
        OperatorFiles.stream(new ByteArrayInputStream(content)).transferTo(text);
        return text.toString().lines().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void byteOrderMarksAndLineEndingsGiveTheSameValues(String end) throws IOException {
        for (String mark : List.of("", MARK)) {
            byte[] content = (mark + TEXT.replace("\n", end)).getBytes(UTF_8);
            assertThat(read(content)).isEqualTo(VALUES);
            assertThat(read(content, content)).isEqualTo(VALUES);
            assertThat(OperatorFiles.properties(content, ISO_8859_1)).containsOnlyKeys(VALUES.keySet());
            assertThat(streamed(content)).isEqualTo(TEXT.lines().toList());
            assertThat(read(mark.getBytes(UTF_8))).isEmpty();
            assertThat(streamed(mark.getBytes(UTF_8))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aWideEncodingIsNamed(String name) {
        for (String text : List.of(TEXT, MARK + TEXT, "a=1\n")) {
            byte[] content = text.getBytes(Charset.forName(name));
            assertThatThrownBy(() -> read(content)).hasMessageContainingAll("line 1", "UTF-16", "as UTF-8");
            assertThatThrownBy(() -> OperatorFiles.properties(content, ISO_8859_1))
                    .hasMessageContaining("UTF-16");
            assertThatThrownBy(() -> streamed(content)).hasMessageContainingAll("UTF-16", "as UTF-8");
        }
    }

    @Test
    void onlyACommentOfPropertiesMayBeInAnotherCharset() throws IOException {
        assertThat(read("# Zürich\n".getBytes(ISO_8859_1), TEXT.getBytes(UTF_8)))
                .isEqualTo(VALUES);
        for (String text : List.of("a=1\r\nname=é", "a=1\né=1", "a=x\\\n#é")) {
            assertThatThrownBy(() -> read(text.getBytes(ISO_8859_1))).hasMessageContaining("line 2 is not valid UTF-8");
        }
        assertThatThrownBy(() -> OperatorFiles.text("#pä".getBytes(ISO_8859_1), UTF_8))
                .hasMessageContaining("line 1 is not valid UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00A0", "\u200B", " \u00A0 ", "\u202F", "\u2060"})
    void invisibleCharactersDoNotHideAKey(String invisible) {
        for (String line : List.of(invisible + "b=2", "b" + invisible + "=2", "b" + invisible + "2")) {
            for (Charset charset : List.of(UTF_8, ISO_8859_1)) {
                assertThatThrownBy(() -> OperatorFiles.properties(("a=1\n" + line).getBytes(UTF_8), charset))
                        .hasMessageContaining("line 2 has an invisible character");
            }
        }
    }

    @Test
    void thePropertiesSyntaxIsUnchanged() throws IOException {
        assertThat(read("#\u00A0\n\ta : 1 \nb=x \\\n   y\nc=\\u00e9\\ \nd=1\nd=2\ne=\u00A0x\n".getBytes(UTF_8)))
                .isEqualTo(Map.of("a", "1 ", "b", "x y", "c", "é ", "d", "2", "e", "\u00A0x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"security.protocol=SSL\n", "security.protocol=SSL \n"})
    void aLineAppendedInAnotherEncodingIsNotLost(String line) {
        assertThatThrownBy(() -> read((MARK + "a=1\r\n").getBytes(UTF_16LE), line.getBytes(UTF_8)))
                .hasMessageContaining("NUL bytes");
        assertThatThrownBy(() -> read("a=1\n".getBytes(UTF_8), line.getBytes(UTF_16LE)))
                .hasMessageContaining("NUL bytes");
    }

    @Test
    void aWindowsPathIsExplainedWithoutEchoingIt() {
        assertThatThrownBy(() -> read("a=C:\\users\\hunter2".getBytes(UTF_8)))
                .hasMessageContaining("use / in paths")
                .message()
                .doesNotContain("hunter2");
    }

    @Test
    void sizeIsLimitedEvenIfTheFileHasNoEnd() throws IOException {
        assertThat(OperatorFiles.bytes(new ByteArrayInputStream(new byte[OperatorFiles.MAX_BYTES])))
                .hasSize(OperatorFiles.MAX_BYTES);
        Path endless = Path.of("/dev/zero");
        assertThatThrownBy(() -> OperatorFiles.text(endless)).hasMessageContaining("limit of 4 MiB");
        assertThatThrownBy(() -> streamed("x".repeat(9 << 20).getBytes(UTF_8))).hasMessageContaining("limit of 8 MiB");
    }

    @Test
    void aStreamOfShortLinesHasNoSizeLimit() throws IOException {
        byte[] content = ("x".repeat(1023) + "\n").repeat(10_000).getBytes(UTF_8);
        try (BufferedReader lines = new BufferedReader(OperatorFiles.stream(new ByteArrayInputStream(content)))) {
            assertThat(lines.lines().count()).isEqualTo(10_000);
        }
    }
}
