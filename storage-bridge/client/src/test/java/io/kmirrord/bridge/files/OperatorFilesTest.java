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
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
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
        return OperatorFiles.properties(OperatorFiles.text(content.toByteArray()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void everyUnicodeEncodingAndLineEndingGivesTheSameValues(String name) throws IOException {
        for (String mark : List.of("", MARK)) {
            for (String end : List.of("\n", "\r\n", "\r")) {
                byte[] content = (mark + TEXT.replace("\n", end)).getBytes(Charset.forName(name));
                assertThat(read(content)).isEqualTo(VALUES);
                try (BufferedReader lines =
                        new BufferedReader(OperatorFiles.stream(new ByteArrayInputStream(content)))) {
                    assertThat(lines.lines())
                            .containsExactlyElementsOf(TEXT.lines().toList());
                }
            }
        }
        assertThat(read(MARK.getBytes(Charset.forName(name)))).isEmpty();
    }

    @Test
    void linesThatAreNotUtf8AreWindows1252() throws IOException {
        assertThat(read(TEXT.getBytes(Charset.forName("windows-1252")))).isEqualTo(VALUES);
        assertThat(read("# Zürich\n".getBytes(ISO_8859_1), TEXT.getBytes(UTF_8)))
                .isEqualTo(VALUES);
        assertThat(read("name=é".getBytes(ISO_8859_1))).isEqualTo(Map.of("name", "é"));
        assertThat(read()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF", "\u00A0", "\u200B", " \u00A0 "})
    void invisibleCharactersDoNotHideAKey(String invisible) throws IOException {
        String text = "a=1\n" + invisible + "# comment\n" + invisible + "b=2\nc" + invisible.trim() + "=3\n";
        assertThat(read(text.getBytes(UTF_8))).isEqualTo(Map.of("a", "1", "b", "2", "c", "3"));
    }

    @Test
    void thePropertiesSyntaxIsUnchanged() throws IOException {
        assertThat(read("a : 1 \nb=x \\\n   y\nc=\\u00e9\\ \nd=1\nd=2\ne=\u00A0x\n".getBytes(UTF_8)))
                .isEqualTo(Map.of("a", "1 ", "b", "x y", "c", "é ", "d", "2", "e", "\u00A0x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"security.protocol=SSL\n", "security.protocol=SSL \n"})
    void aLineAppendedInAnotherEncodingIsNotLost(String line) {
        assertThatThrownBy(() -> read((MARK + "a=1\r\n").getBytes(UTF_16LE), line.getBytes(UTF_8)))
                .hasMessageContaining("starts as UTF-16LE");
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
        try (InputStream in = Files.newInputStream(endless);
                BufferedReader lines = new BufferedReader(OperatorFiles.stream(in))) {
            assertThatThrownBy(lines::readLine).hasMessageContaining("limit of 8 MiB");
        }
    }

    @Test
    void aStreamOfShortLinesHasNoSizeLimit() throws IOException {
        byte[] content = ("x".repeat(1023) + "\n").repeat(10_000).getBytes(UTF_8);
        try (BufferedReader lines = new BufferedReader(OperatorFiles.stream(new ByteArrayInputStream(content)))) {
            assertThat(lines.lines().count()).isEqualTo(10_000);
        }
    }
}
