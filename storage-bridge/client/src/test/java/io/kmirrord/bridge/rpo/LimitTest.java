// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.rpo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the stored format, the wire formats and the ordering of changes. */
final class LimitTest {
    private static final Limit LIMIT =
            new Limit(7, Limit.Step.ENFORCED, 60_000, "west", "east", List.of("User:CN=a,O=b", "User:c"));

    @Test
    void theStoredFormatIsStable() {
        String text = "v1;7;ENFORCED;60000;west;east;User%3ACN%3Da%2CO%3Db,User%3Ac";
        assertThat(LIMIT.toText()).isEqualTo(text);
        assertThat(Limit.parse(text)).isEqualTo(LIMIT);
        assertThat(List.of("", text.replace("v1", "v2"), text.replace("60000", "4999"), text + "%"))
                .map(Limit::stored)
                .containsOnly(Limit.UNREADABLE);
    }

    @Test
    void neitherADelayedRequestNorAnotherMirrorChangesALimit() {
        Limit released = Limit.released(8, "west", "east");
        Limit other = new Limit(9, Limit.Step.OBSERVED, 5_000, "west", "north", List.of());
        assertThat(LIMIT.at(Limit.Step.OBSERVED).conflictWith(LIMIT)).isEmpty();
        assertThat(LIMIT.conflictWith(released)).isEmpty();
        assertThat(released.conflictWith(other)).isEmpty();
        assertThat(released.conflictWith(LIMIT)).isPresent();
        assertThat(LIMIT.at(Limit.Step.RELEASED).conflictWith(LIMIT)).isPresent();
        assertThat(LIMIT.conflictWith(Limit.released(6, "west", "east"))).isPresent();
        assertThat(LIMIT.conflictWith(released.at(Limit.Step.OBSERVED))).isPresent();
        assertThat(LIMIT.conflictWith(other.at(Limit.Step.RELEASED))).isPresent();
    }

    @Test
    void theWireFormatsAreStableAndRejectedIfTruncated() {
        Confirmations sent = new Confirmations("w", "e", List.of(new Confirmations.Position(new UUID(1, 2), 3, 4, 5)));
        Confirmations.Receipt receipt = new Confirmations.Receipt(
                "u",
                List.of(new Confirmations.Standing(
                        Confirmations.Status.CONFIRMED, 7, true, false, new Exposure(1, -1))));
        assertThat(HexFormat.of().formatHex(sent.toBytes()))
                .isEqualTo("0001770001650000000000000001000000000000000200000003000000000000000400000005");
        assertThat(HexFormat.of().formatHex(receipt.toBytes()))
                .isEqualTo("0001750009434f4e4649524d4544000000000000000701000000000000000001ffffffffffffffff");
        assertThat(Confirmations.parse(sent.toBytes())).isEqualTo(sent);
        assertThat(Confirmations.Receipt.parse(receipt.toBytes())).isEqualTo(receipt);
        assertThatThrownBy(() -> Confirmations.parse(Arrays.copyOf(sent.toBytes(), 20)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Confirmations.Receipt.parse(Arrays.copyOf(receipt.toBytes(), 20)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
