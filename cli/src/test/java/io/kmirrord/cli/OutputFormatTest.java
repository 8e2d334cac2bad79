// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.OutputFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class OutputFormatTest {
    @Test
    void aNumericNameStaysAStringInYaml() {
        assertThat(OutputFormat.YAML.document(Map.of("topic", "9"))).isEqualTo("topic: \"9\"");
        assertThat(OutputFormat.YAML.document(Map.of("partition", 9))).isEqualTo("partition: 9");
    }
}
