// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KnownFaultsTest {
    @ParameterizedTest
    @CsvSource({
        "4.1.0, 20979 20732 21629",
        "4.1.0-vendor, 20979 20732 21629",
        "4.1.2, 20979 20732 21629",
        "4.1.3, 20979 21629",
        "4.2.2, 20979 20732 21629",
        "4.2.3, 20979",
        "4.3.1.vendor-00002, 20979 20732 21629",
        "4.3.2, 21629",
        "4.3.3, ''",
        "4.4.0, 21629",
        "4.4.1, ''",
        "4.10.0, ''",
        "4.0.1, ''",
        "unknown, ''",
        "'', ''"
    })
    void releasesThatCanLoseRecordsAreReported(String release, String issues) {
        assertThat(KnownFaults.of(release).stream()
                        .map(text -> text.replaceFirst("^KAFKA-([0-9]+): .+", "$1"))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(issues);
    }
}
