// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RefusalLogTest {
    private final RefusalLog log = new RefusalLog();

    private @Nullable String refuse(String topic, long nowMs) {
        return log.refused(topic, "a produce request", "app-7", "read-only", nowMs);
    }

    @Test
    void oneLinePerTopicAndMinuteWithCountAndClient() {
        assertThat(refuse("a", 0))
                .contains("rejected 1 write to")
                .contains("'a'")
                .contains("client 'app-7'");
        for (int i = 1; i <= 50_000; i++) {
            assertThat(refuse("a", i)).isNull();
        }
        assertThat(refuse("b", 10)).contains("rejected 1 write to").contains("'b'");
        assertThat(refuse("a", RefusalLog.WINDOW_MS)).contains("rejected 50001 writes");
        assertThat(refuse("a", RefusalLog.WINDOW_MS + 1)).isNull();
    }

    @Test
    void aDeletedTopicIsForgotten() {
        refuse("a", 0);
        refuse("b", 0);
        log.retain("a"::equals);
        assertThat(refuse("a", 1)).isNull();
        assertThat(refuse("b", 1)).contains("rejected 1 write");
    }

    /** Any application may choose its client id. */
    @Test
    void aClientIdCannotForgeALogLine() {
        String id = "x\n[2026-01-01] INFO op=TRUNCATE\u2028\u009b2J\u202e";
        assertThat(log.refused("a", "a produce request", id, "read-only", 0))
                .contains("client 'x?[2026-01-01] INFO op=TRUNCATE??2J?'");
    }

    @Test
    void anUnknownClientIsOmittedFromTheLine() {
        assertThat(log.refused("a", "a transaction marker", null, "read-only", 0))
                .doesNotContain("client");
    }
}
