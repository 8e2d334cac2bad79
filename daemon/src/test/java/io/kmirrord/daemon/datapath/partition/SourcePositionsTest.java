// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SourcePositionsTest {
    private static Stream<Reason> takenForKafkas(boolean internal) {
        return Stream.of(Reason.values())
                .filter(reason -> SourcePositions.belongsToKafka(internal, new StateTopicException(reason, "")));
    }

    @Test
    void onlyAnInternalTopicWithoutOurRecordsCountsAsAbsent() {
        assertThat(takenForKafkas(true))
                .containsExactlyInAnyOrder(
                        Reason.NATIVE_MIRRORING, Reason.FOREIGN_FORMAT, Reason.NOT_FOUND, Reason.EMPTY);
        assertThat(takenForKafkas(false)).isEmpty();
        assertThat(SourcePositions.belongsToKafka(true, new IllegalStateException()))
                .isFalse();
    }

    @Test
    void aTopicThatWasNeverWrittenToHasNoPositions() {
        assertThat(Stream.of(Reason.values())
                        .filter(reason -> SourcePositions.isEmpty(new StateTopicException(reason, ""))))
                .containsExactly(Reason.EMPTY);
    }
}
