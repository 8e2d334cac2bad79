// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names and texts in which brokers of different releases exchange truncation checks. */
final class TruncationQueryTest {
    private static final String PREFIX = "kmirrord/truncation/PREPARE/00000000-0000-0001-0000-000000000002/";

    @Test
    void aQueryHasAStableResourceName() {
        TruncationQuery query = new TruncationQuery(
                TruncationQuery.Scope.PREPARE, new Truncation(new UUID(1, 2), 3, Long.MAX_VALUE), 7);
        assertThat(query.toName()).isEqualTo(PREFIX + "3/9223372036854775807/7");
        assertThat(TruncationQuery.parse(query.toName())).isEqualTo(query);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "3/4",
                "-3/4/5",
                "3/-4/5",
                "3/9999999999999999999/5",
                "9999999999/4/5",
                "3/4/9999999999",
                "3/4/5/6"
            })
    void anInvalidNameIsLeftToKafka(String rest) {
        assertThat(TruncationQuery.parse(PREFIX + rest)).isNull();
    }

    @Test
    void aResultFromALaterReleaseDoesNotApproveATruncation() {
        assertThat(Obstacle.parse("NONE_YET really").kind()).isEqualTo(Obstacle.Kind.UNKNOWN);
        assertThat(Obstacle.parse(Obstacle.NONE.toText())).isEqualTo(Obstacle.NONE);
    }
}
