// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.OffsetsForLeaderEpochRequest;
import org.apache.kafka.image.TopicsImage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The bridge responds only to well-formed confirmations. */
final class RpoLeadersTest {
    private static final byte[] VALID =
            new Confirmations("west", "east", List.of(new Confirmations.Position(new UUID(7, 8), 0, 0, -1))).toBytes();

    /** An unknown topic needs no replica manager. */
    @SuppressWarnings("NullAway")
    private static @Nullable AbstractResponse respond(int tag, byte[] bytes) {
        OffsetForLeaderEpochRequestData data = new OffsetForLeaderEpochRequestData();
        data.unknownTaggedFields().add(new RawTaggedField(tag, bytes));
        return new RpoLeaders(new RpoGate(() -> 0), TopicsImage.EMPTY, null)
                .respond(
                        new OffsetsForLeaderEpochRequest(data, (short) 4),
                        new ClientPrincipal("User:app", "Session(7)"),
                        partition -> {},
                        log -> false);
    }

    @Test
    void malformedConfirmationsAndOtherFieldsAreLeftToKafka() {
        assertThat(respond(Confirmations.TAG, VALID)).isNotNull();
        assertThat(respond(Confirmations.TAG + 1, VALID)).isNull();
        for (int length : new int[] {0, 1, VALID.length - 1, VALID.length + 1, 5 << 20}) {
            assertThat(respond(Confirmations.TAG, Arrays.copyOf(VALID, length)))
                    .as("%d bytes", length)
                    .isNull();
        }
    }

    @Test
    void theReceiptHasTheTypeAndNameOfThePrincipal() {
        AbstractResponse response = Objects.requireNonNull(respond(Confirmations.TAG, VALID));
        byte[] receipt = response.data().unknownTaggedFields().get(0).data();
        assertThat(Confirmations.Receipt.parse(receipt).principal()).isEqualTo("User:app");
    }
}
