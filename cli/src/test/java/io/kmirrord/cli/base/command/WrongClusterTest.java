// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Scene;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that is sent to the source of its mirror prints the command for the destination. */
final class WrongClusterTest {
    private static final Map<String, String> NAMED =
            Map.of(NamedCluster.FILE_VARIABLE, "src/test/resources/east-west.properties");
    private static final String EMERGENCY = "kmirrord --failover";

    private final Scene scene = new Scene(false);

    /** Ends the attempts to connect to west. */
    private final CompletableFuture<Boolean> timedOut = new CompletableFuture<>();

    @AfterEach
    void endConnections() {
        timedOut.complete(true);
    }

    private void hangWest() {
        scene.west.beforeNamingCluster = timedOut::join;
        scene.west.failOpening(() -> {
            timedOut.join();
            return CliError.UNREACHABLE.with("timed out");
        });
    }

    private void defineOnEast(String mirror, String profile) {
        scene.east.state.seed(new StateRecord(
                new RecordKey.Mirror(mirror, 1, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", profile), List.of("x"), List.of(), "other-id", 1, false, 1)));
    }

    private String error(int exitCode, String line) {
        int written = scene.east.state.written().size();
        FakeCluster.Run run = scene.east.runIn(NAMED, line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        assertThat(scene.east.state.written()).hasSize(written);
        return run.err();
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover west --yes", "plan failover --source west", "describe west"})
    void aLostSourceIsNotWaitedFor(String command) {
        hangWest();

        assertThat(error(ExitCode.UNREACHABLE, "--cluster west " + command))
                .contains("no response yet from w:9092", "run `mirrorctl --cluster east " + command + "`")
                .doesNotContain(EMERGENCY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failback west", "plan failback west", "switchover west", "failover west", "lag west"})
    void aSourceThatRespondsLacksTheMirror(String command) {
        FakeCluster.Run run = scene.east.runIn(NAMED, (command + " --cluster=west").split(" ", -1));

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err())
                .contains("run `mirrorctl --cluster east " + command + "`")
                .doesNotContain(EMERGENCY, "--peer is missing");
    }

    @Test
    void aSourceWithoutAStateTopicKeepsTheOtherOptions() {
        scene.west.removeStateTopic();

        assertThat(error(ExitCode.USAGE, "--cluster west --state-topic other failback west --topics ord.*"))
                .contains("run `mirrorctl --cluster east failback west --topics 'ord.*'`");
    }

    @Test
    void aMirrorOfAnotherNameIsCertainOnceItsDaemonsHaveLostTheSource() {
        scene.killSource();
        // The cluster of the source is now named prod.
        scene.east.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 2, "op-1"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "prod"), List.of(".*"), List.of(), "west-id", 1, false, 1)));
        hangWest();

        FakeCluster.Run run = scene.east.runIn(
                Map.of(NamedCluster.FILE_VARIABLE, "src/test/resources/east-prod.properties"),
                "--cluster prod failover west".split(" ", -1));

        assertThat(run.err())
                .contains("run `mirrorctl --cluster east failover west`")
                .doesNotContain(EMERGENCY);
    }

    @Test
    void aMirrorOfTheSameNameElsewhereEndsNeitherTheWaitNorTheEmergencyAdvice() {
        defineOnEast("payments", "north");
        hangWest();
        // The time is the subject: the command must still be waiting after it has found the other mirror.
        var _ = timedOut.completeOnTimeout(true, 7, TimeUnit.SECONDS);

        assertThat(error(ExitCode.UNREACHABLE, "--cluster west failover payments"))
                .containsSubsequence(
                        "timed out",
                        "if you mean mirror payments on east, run `mirrorctl --cluster east failover payments`",
                        EMERGENCY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"start west --confirm-loss 30", "delete west --yes"})
    void noCommandIsSuggestedThatHarmsTheActiveCluster(String command) {
        scene.run("failover west --yes");
        hangWest();

        assertThat(error(ExitCode.UNREACHABLE, "--cluster west " + command))
                .contains("run `mirrorctl --cluster east describe west`")
                .doesNotContain(command);
    }

    @Test
    void aClusterThatRespondsIsWaitedFor() {
        hangWest();
        scene.west.beforeNamingCluster = () -> {};
        var _ = timedOut.completeOnTimeout(true, 5, TimeUnit.SECONDS);

        assertThat(error(ExitCode.UNREACHABLE, "--cluster west failover west")).contains("timed out");
    }

    @Test
    void aMirrorThatNoClusterHasKeepsItsError() {
        assertThat(error(ExitCode.REFUSED, "--cluster east describe wets"))
                .contains("closest match: 'west'", "run `mirrorctl --cluster east list`");
    }
}
