// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class HoldTableTest {
    private static final Uuid ONE = new Uuid(1, 1);
    private static final Uuid TWO = new Uuid(2, 2);
    private static final String MOVED = "v1;7;COMMITTED;0;west;east-id;EXTERNAL,User%3ACN%3Dapp%2CO%3Dshop%3B";

    private final List<String> problems = new ArrayList<>();

    private HoldTable read(String one, String two, Uuid... existing) {
        return HoldTable.read(
                Map.of(Hold.CONFIG_PREFIX + ONE, one, Hold.CONFIG_PREFIX + TWO, two),
                List.of(existing)::contains,
                problems);
    }

    @Test
    void theStoredFormIsReadAndWrittenUnchanged() {
        assertThat(read(MOVED, MOVED, ONE).moved()).containsExactlyInAnyOrder("EXTERNAL", "User:CN=app,O=shop;");
        assertThat(Hold.parse(MOVED).toText()).isEqualTo(MOVED);
    }

    @Test
    void clientsAreAdmittedOnceATopicIsReleasedOrAllAreDeleted() {
        assertThat(read(MOVED, "v1;7;RELEASED;0;west;east-id;", ONE, TWO).moved())
                .isEmpty();
        assertThat(read(MOVED, MOVED).moved()).isEmpty();
        assertThat(read(MOVED, "v1;9;RELEASED;0;west;east-id;", ONE, TWO).moved())
                .contains("EXTERNAL");
    }

    @Test
    void aHoldThatCannotBeReadKeepsItsTopicClosedAndMovesNoClient() {
        HoldTable table = read("v2;new", "v1;7;RELEASED;0;west;east-id;", ONE, TWO);
        assertThat(table.holds()).containsEntry(ONE, Hold.UNREADABLE);
        assertThat(table.restricts()).isTrue();
        assertThat(table.moved()).isEmpty();
        assertThat(problems).singleElement().asString().contains("v2;new");
    }
}
