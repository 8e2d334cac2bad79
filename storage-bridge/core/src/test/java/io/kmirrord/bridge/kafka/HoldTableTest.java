// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class HoldTableTest {
    private static final Uuid ONE = new Uuid(1, 1);
    private static final Uuid TWO = new Uuid(2, 2);
    private static final String COMMITTED = "v1;7;COMMITTED;0;west;east-id";
    private static final String RELEASED = "v1;7;RELEASED;0;west;east-id";
    private static final String MOVED = "EXTERNAL,User%3ACN%3Dapp%2CO%3Dshop";

    private final List<String> problems = new ArrayList<>();

    private HoldTable read(String hold, String moved, Uuid... existing) {
        return HoldTable.read(
                Map.of(Hold.CONFIG_PREFIX + ONE, hold, MovedList.CONFIG_KEY, moved),
                List.of(existing)::contains,
                problems);
    }

    @Test
    void theStoredFormsAreReadAndWrittenUnchanged() {
        assertThat(read(COMMITTED, MOVED, ONE).moved()).containsExactlyInAnyOrder("EXTERNAL", "User:CN=app,O=shop");
        assertThat(Hold.parse(COMMITTED).toText()).isEqualTo(COMMITTED);
        assertThat(MovedList.toText(MovedList.parse(MOVED))).isEqualTo(MOVED);
    }

    @Test
    void clientsAreMovedOnlyWhileASwitchedTopicExists() {
        assertThat(read(RELEASED, MOVED, ONE).moved()).isEmpty();
        assertThat(read(COMMITTED, MOVED, TWO).moved()).isEmpty();
    }

    @Test
    void aHoldThatCannotBeReadKeepsItsTopicClosedAndMovesNoClient() {
        HoldTable table = read("v2;new", "%x", ONE);
        assertThat(table.holds()).containsEntry(ONE, Hold.UNREADABLE);
        assertThat(table.restricts()).isTrue();
        assertThat(table.moved()).isEmpty();
        assertThat(problems).hasSize(2).first().asString().contains("v2;new");
    }
}
