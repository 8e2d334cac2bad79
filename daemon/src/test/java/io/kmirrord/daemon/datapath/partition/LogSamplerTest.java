// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LogSamplerTest {
    /** The bridge rejects an offset that retention has deleted, and a batch above its frame limit. */
    @ParameterizedTest
    @EnumSource(names = {"INVALID_REQUEST", "FRAME_TOO_LARGE"})
    void anOffsetThatCanNeverBeReadDoesNotPreventTheCount(ErrorCode code) {
        assertThat(LogSampler.batches(CompletableFuture.failedFuture(new BridgeException(code, "rejected"))))
                .isEmpty();
    }

    @Test
    void aLostConnectionFailsTheCountSoThatItIsRepeated() {
        assertThatThrownBy(() -> LogSampler.batches(CompletableFuture.failedFuture(new IOException("closed"))))
                .hasCauseInstanceOf(IOException.class);
    }
}
