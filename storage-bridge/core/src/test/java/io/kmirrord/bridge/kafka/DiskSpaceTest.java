// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class DiskSpaceTest {
    private static final Uuid DIRECTORY = new Uuid(1, 2);

    private final DiskSpace space = new DiskSpace();

    /** Fits once, but not twice. */
    private final long most = new File(".").getUsableSpace() / 3 * 2;

    @Test
    void aFloorAboveTheSizeOfTheVolumeIsNotBlamedOnItsContents() {
        space.floor(totalBytes -> Long.MAX_VALUE);
        assertThat(space.reserve(".", 1)).isFalse();
        assertThat(space.shortage(".", 3)).contains("on broker 3", "set a lower value, such as 10%");
    }

    @Test
    void concurrentAppendsShareTheFreeSpaceAndARejectedOneReturnsIt() {
        assertThat(space.reserve(".", most)).isTrue();
        assertThat(space.reserve(".", most)).isFalse();
        assertThat(space.shortage(".", 3)).contains("Free disk space");
        space.release(most);
        assertThat(space.reserve(".", most)).isTrue();
    }

    @Test
    void roomIsGrantedOnceAmongAllLeadersAndDirectoriesOfAVolume() {
        assertThat(space.grant(".", new DiskQuery(1, DIRECTORY, 0, most))).isGreaterThanOrEqualTo(most);
        assertThat(space.grant(".", new DiskQuery(2, DIRECTORY, 0, most))).isNegative();
        assertThat(space.isLow(".")).isTrue();
        assertThat(space.grant("src", new DiskQuery(1, new Uuid(3, 4), 0, most)))
                .isNegative();
        assertThat(space.reserve(".", most)).isFalse();
    }

    @Test
    void unfetchedBytesKeepTheirRoomThroughARejection() {
        assertThat(space.grant(".", new DiskQuery(1, DIRECTORY, most, most))).isNegative();
        assertThat(space.isLow(".")).isTrue();
        assertThat(space.reserve(".", most)).isFalse();
        assertThat(space.grant(".", new DiskQuery(1, DIRECTORY, 0, 0))).isPositive();
        assertThat(space.isLow(".")).isFalse();
        assertThat(space.reserve(".", most)).isTrue();
    }

    @Test
    void onlyValidQueriesAreRead() {
        DiskQuery query = new DiskQuery(7, DIRECTORY, 5_000_000_000L, 9);
        assertThat(DiskQuery.parse(query.toName())).isEqualTo(query);
        assertThat(List.of(
                        "orders",
                        query.toName() + "/1",
                        query.toName().replace("/7/", "/9999999999/"),
                        query.toName().replace("/9", "/-9")))
                .allSatisfy(name -> assertThat(DiskQuery.parse(name)).isNull());
    }
}
