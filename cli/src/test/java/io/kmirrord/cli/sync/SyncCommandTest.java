// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

import static io.kmirrord.cli.fake.VerbFixture.refused;
import static io.kmirrord.cli.fake.VerbFixture.west;
import static io.kmirrord.cli.fake.VerbFixture.written;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SyncCommandTest {
    private final FakeCluster cluster = west();

    private void answer(boolean done, String message, Map<String, String> details) {
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(request.mirror(), request.requestId()),
                        new RecordValue.Outcome(done, message, 1, FakeCluster.NOW_MS, details)))
                : List.of());
    }

    @Test
    void theDaemonsResultIsShownAndTheRequestIsRemoved() {
        answer(true, "everything was checked", Map.of("started", "new-1,new-2", "topics", "1", "groups", "0"));
        var run = cluster.run("sync", "west");
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.OK);
        assertThat(run.out())
                .contains(
                        "sync west: everything was checked; 1 skipped; run `mirrorctl describe west` for the reasons",
                        "topics started: new-1,new-2",
                        "groups skipped: 0");
        assertThat(written(cluster, DaemonRequest.SyncRequest.class))
                .containsExactly(new DaemonRequest.SyncRequest(FakeCluster.NOW_MS + 60_000));
        assertThat(cluster.state.written()).contains(new StateRecord(new RecordKey.Request("west", "op-1"), null));
        assertThat(written(cluster, RecordValue.MirrorTopic.class)).isEmpty();
    }

    @Test
    void aSubjectThatCouldNotBeComparedIsAPartialResult() {
        answer(false, "not synced: groups: connection refused", Map.of("configs", "0"));
        var run = cluster.run("sync", "west", "-o", "json");
        assertThat(run.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(run.out()).contains("\"done\" : false", "connection refused", "\"configs\" : 0");
        assertThat(written(cluster, RecordValue.Outcome.class)).anyMatch(outcome -> !outcome.done());
    }

    @Test
    void aSyncFailsWithoutADaemon() {
        var run = cluster.run("sync", "west", "--timeout", "50ms");
        assertThat(run.exitCode()).isEqualTo(ExitCode.TIMEOUT);
        assertThat(run.err()).contains("KM5002", "sync request for mirror 'west'");
    }

    @Test
    void anImmediateSyncIsAwaited() {
        refused(cluster, cluster.run("sync", "west", "--no-wait"), CliError.CONTRADICTION, "sync", "--no-wait");
        refused(cluster, cluster.run("sync", "west", "--dry-run"), CliError.CONTRADICTION, "sync", "--dry-run");
        refused(cluster, cluster.run("sync", "north"), CliError.UNKNOWN_MIRROR, "north");
    }
}
