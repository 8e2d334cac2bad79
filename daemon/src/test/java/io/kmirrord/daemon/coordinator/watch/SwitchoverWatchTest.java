// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source holds topic a of mirror m. */
final class SwitchoverWatchTest {
    private static final UUID A = new UUID(1, 1);

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final SwitchoverWatch watch = new SwitchoverWatch(site.calls());

    @BeforeEach
    void held() {
        site.states.mirror("m", "source", List.of("a"), List.of());
        site.states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        site.source.unfinished(new UnfinishedSwitchover(new HeldTopics("m", "destination", true, List.of("a")), ""));
    }

    @AfterEach
    void close() {
        site.close();
    }

    private List<String> reportedAfterACheck() {
        watch.run();
        return site.topic.ask(view -> view.syncReports("m").values().stream()
                .flatMap(report -> report.skipped().stream())
                .map(item -> item.name() + " " + item.reason())
                .toList());
    }

    @Test
    void aHoldIsReportedUntilTheReverseMirrorStartsEvenAfterTheStop() {
        assertThat(reportedAfterACheck()).containsExactly("a SWITCHOVER_COMMITTED");
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        assertThat(reportedAfterACheck()).containsExactly("a SWITCHOVER_COMMITTED");
        site.source.unfinished();
        assertThat(reportedAfterACheck()).isEmpty();
    }

    @Test
    void withoutTheSourceAHoldIsReportedUntilAFailover() {
        watch.run();
        site.source.fail(new IllegalStateException("no route"));
        assertThat(reportedAfterACheck()).containsExactly("a SWITCHOVER_COMMITTED");
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        assertThat(reportedAfterACheck()).isEmpty();
    }

    @Test
    void aStoppedMirrorIsWatchedOnlyAroundACommand() {
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        assertThat(reportedAfterACheck()).isEmpty();
        watch.expect();
        assertThat(watch.run()).isLessThan(Duration.ofSeconds(1));
        assertThat(reportedAfterACheck()).containsExactly("a SWITCHOVER_COMMITTED");
        site.clock.addAndGet(Duration.ofMinutes(3).toMillis());
        assertThat(watch.run()).isEqualTo(Duration.ofSeconds(30));
    }
}
