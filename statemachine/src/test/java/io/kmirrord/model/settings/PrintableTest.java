// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PrintableTest {
    @Test
    void charactersThatCouldForgeALineOrControlATerminalAreEscaped() {
        assertThat(Printable.line("a\r\nb\u001b[31mc\u007f\u009b")).isEqualTo("a\\r\\nb\\u001b[31mc\\u007f\\u009b");
        assertThat(Printable.line("\u2028\u202e\u200b")).isEqualTo("\\u2028\\u202e\\u200b");
        assertThat(Printable.lines("a\nb\u0000")).isEqualTo("a\nb\\u0000");
    }

    @Test
    void ordinaryTextIsUnchanged() {
        assertThat(Printable.line("Grüße, 世界 🚀\t=\\")).isEqualTo("Grüße, 世界 🚀\t=\\");
    }

    @Test
    void aLongTextIsTruncated() {
        assertThat(Printable.shortLine("x".repeat(5_000))).hasSize(321).endsWith("... (5000 characters)");
    }
}
