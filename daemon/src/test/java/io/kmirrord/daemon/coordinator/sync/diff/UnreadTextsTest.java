// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnreadTextsTest {
    @ParameterizedTest
    @CsvSource({"[4c1f]: Too many connects, false", "[4c1f]: Access denied, true"})
    void onlyARejectedAuthenticationBlamesTheCredentials(String message, boolean blamed) {
        Unread unread = UnreadTexts.of(Subject.GROUPS, Side.SOURCE, new SaslAuthenticationException(message));
        assertThat(unread.toString()).contains(message);
        assertThat(unread.remedy().contains("credentials")).isEqualTo(blamed);
    }
}
