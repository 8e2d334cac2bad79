// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An unreadable hold is ignored, so a changed format would let the cleaner run during a drill that spans an upgrade. */
final class StoredCompactionHoldTest {
    @ParameterizedTest
    @ValueSource(strings = {"bdbdbe06", "a52cd787"})
    void theHoldOfAReleasedBridgeOpensWhole(String release) throws IOException {
        String stored = Files.readString(
                        Path.of("../../it/src/test/resources/releases", release, "compaction-hold.txt"))
                .strip();
        CompactionHold hold = new CompactionHold(1 << 20, 1_790_000_000_000L);
        assertThat(CompactionHold.parse(stored)).contains(hold);
        assertThat(hold.toText()).isEqualTo(stored);
    }
}
