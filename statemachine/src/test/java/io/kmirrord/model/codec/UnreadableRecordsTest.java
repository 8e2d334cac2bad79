// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.codec.Decoded.Cause;
import io.kmirrord.model.codec.Decoded.Unreadable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UnreadableRecordsTest {

    private final StateCodec codec = new StateCodec();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Cause cause(String key, String value) {
        return ((Unreadable) codec.decode(bytes(key), bytes(value))).cause();
    }

    @Test
    void anUnreadableRecordIsReportedAndNeverThrows() {
        String key = "{\"type\":\"Heartbeat\",\"v\":1,\"nodeId\":4}";
        assertThat(cause("{\"type\":\"Shadow\",\"v\":1}", "{}")).isEqualTo(Cause.UNKNOWN_TYPE);
        assertThat(cause(key, "{\"type\":\"Heartbeat\",\"v\":2}")).isEqualTo(Cause.UNKNOWN_VERSION);
        assertThat(cause(key, "{\"type\":\"Heartbeat\",\"v\":0}")).isEqualTo(Cause.UNKNOWN_VERSION);
        assertThat(cause(key, "{\"type\":\"Heartbeat\",\"v\":1}")).isEqualTo(Cause.MALFORMED);
        assertThat(cause(key, "{\"type\":\"Magic\",\"v\":1,\"format\":\"kmirrord\",\"formatVersion\":1}"))
                .as("a value under a foreign key")
                .isEqualTo(Cause.MALFORMED);
        for (String poison : List.of("", "null", "[]", "{", "7", "\u0000\u0001", "{\"v\":1}", "{\"type\":1,\"v\":1}")) {
            assertThat(cause(key, poison)).as(poison).isEqualTo(Cause.MALFORMED);
            assertThat(cause(poison, "{}")).as(poison).isEqualTo(Cause.MALFORMED);
        }
        assertThat(codec.decode(null, bytes("{}"))).isInstanceOf(Unreadable.class);
        assertThat(cause("{\"type\":\"MirrorPartitionState\",\"v\":1,\"mirror\":\"\",\"topicId\":\"x\"}", "{}"))
                .isEqualTo(Cause.MALFORMED);
    }
}
