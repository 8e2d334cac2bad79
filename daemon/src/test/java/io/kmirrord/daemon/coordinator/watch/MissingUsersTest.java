// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class MissingUsersTest {
    private static final UUID A = new UUID(1, 1);
    private static final String SHA_256 = "SCRAM-SHA-256";
    private static final String SHA_512 = "SCRAM-SHA-512";

    private final CoordinatorFixture site = new CoordinatorFixture();

    @BeforeEach
    void oneUserIsMissingAndOneLacksAMechanism() {
        site.destination.nodes(Set.of(1), Set.of(1));
        site.states.mirror("m", "source", List.of("a"), List.of());
        site.source.topic("a", A, 3);
        site.destination.topic("a", A, 1);
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.source.admin().fakeAccounts().user("ada", SHA_512);
        site.source.admin().fakeAccounts().user("bob", SHA_256, SHA_512);
        site.source.admin().fakeAccounts().user("mirror", SHA_512);
        site.accounts.user("bob", SHA_256);
        site.accounts.user("local", SHA_256);
        site.coordinator.start();
        site.queue.post(() -> site.coordinator.led(Set.of(StatePartitions.of("m"))));
        assertReported("ada", "bob");
    }

    @AfterEach
    void close() {
        site.close();
    }

    private List<String> reported() {
        return site.topic.ask(
                view -> Stream.ofNullable(view.newestSyncReports("m").get(MissingUsers.SUBJECT))
                        .flatMap(report -> report.skipped().stream())
                        .map(Skipped::name)
                        .toList());
    }

    private void assertReported(String... users) {
        assertThat(Poll.until(Duration.ofSeconds(10), () -> reported().equals(List.of(users))))
                .as(() -> reported().toString())
                .isTrue();
    }

    @Test
    void creatingOrExcludingAUserEndsItsFinding() {
        site.accounts.user("ada", SHA_256, SHA_512);
        assertReported("bob");
        site.states.configure("m", "source", Map.of("users.exclude", "eve, bob"), List.of("a"));
        assertReported();
    }

    @Test
    void withoutThePermissionNothingIsReported() {
        site.source.admin().fakeAccounts().failUsers(new ClusterAuthorizationException("denied"));
        assertReported();
    }

    @Test
    void aStoppedMirrorHasNoFinding() {
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        assertReported();
    }
}
