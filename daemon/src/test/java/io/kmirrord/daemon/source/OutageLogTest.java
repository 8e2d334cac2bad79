// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.WireException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

final class OutageLogTest {
    @Test
    void onlyAnOutageIsLeftToTheWatcher() {
        assertThat(new NoAnswerException(
                                "groups", new NoBrokerException("no broker responded", null).withMessage("retried"))
                        .isOutage())
                .isTrue();
        assertThat(new NoAnswerException("groups", new WireException(Errors.GROUP_AUTHORIZATION_FAILED, "rejected"))
                        .isOutage())
                .isFalse();
    }

    @Test
    void fiftyMirrorsLogOncePerSourceAndMinute() {
        AtomicLong nanos = new AtomicLong();
        List<String> lines = new ArrayList<>();
        OutageLog log = new OutageLog(nanos::get, lines::add);
        for (int second = 0; second < 120; second++) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            for (int mirror = 0; mirror < 50; mirror++) {
                log.failed("west-" + mirror, Optional.of("W"), "at " + second);
                log.failed("north", Optional.empty(), "at " + second);
            }
        }
        assertThat(lines)
                .map(line -> line.replaceAll(":.*:", ""))
                .containsExactly(
                        "source west-0 at 0", "source north at 0", "source west-0 at 60", "source north at 60");
    }
}
