// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** A command line with damaged arguments either succeeds or is rejected with a reason, and writes only records that readers accept. */
final class DamagedArgumentsTest {
    private static final List<String> LINES = List.of(
            "create north --source north --topics a,b-.* --exclude b-x --set on.gap=fail --set groups.include=g.*",
            "create north --source h1:9092,[::1]:9093 --set source.address.map=h1:9092=h2:9092",
            "create north --source n --set acls.sync.enabled=true --set acls.include=topic;a.*;READ;ALLOW;User:app",
            "config west --set max.cut.records=5 --unset on.gap --add-topics x.* --remove-topics users",
            "config west --set topic.config.retention.ms=1000 --add-exclude y",
            "start west --topics orders --exclude users --confirm-loss 12",
            "stop west --topics ord.*",
            "failover west --yes --topics orders,users",
            "pause west --topics users",
            "describe west --topics orders --output json",
            "diff west --only topics,configs --topics orders",
            "lag west --topics orders",
            "explain orders-0",
            "history west --last 3 --details",
            "plan failover west --topics users",
            "sync west",
            "check west",
            "salvage list west",
            "salvage show west orders-0/17-7-3",
            "salvage prune west orders-0/17-7-3 --older-than 3d",
            "list --state-topic __mirror_state --bootstrap-server a:1 -o table");

    private final StateCodec codec = new StateCodec();

    @Test
    void everyCommandLineSucceedsOrIsRejectedWithAReason() {
        int accepted = new HostileInput("arguments of mirrorctl", 60, 64 << 20).feed(this::damaged, this::isDone);
        assertThat(accepted).isPositive();
    }

    /** Waits are kept short by options that are not damaged. */
    private List<String> damaged(RandomGenerator random) {
        List<String> arguments =
                new ArrayList<>(List.of(LINES.get(random.nextInt(LINES.size())).split(" ", -1)));
        int at = random.nextInt(1, Math.max(2, arguments.size()));
        if (at < arguments.size()) {
            arguments.set(at, TextMutations.of(arguments.get(at), random));
        }
        if (List.of("create", "config", "start", "stop", "failover", "pause", "diff", "sync", "check")
                .contains(arguments.get(0))) {
            arguments.addAll(List.of("--timeout", "1ms"));
        }
        return arguments;
    }

    private boolean isDone(List<String> arguments) {
        var cluster = VerbFixture.west();
        cluster.state.react(record -> record.key() instanceof RecordKey.Request request && record.value() != null
                ? List.of(new StateRecord(
                        new RecordKey.RequestOutcome(request.mirror(), request.requestId()),
                        new RecordValue.Outcome(false, "no", 1, 1, Map.of())))
                : List.of());
        var run = cluster.run(arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isNotEqualTo(ExitCode.INTERNAL);
        assertThat(run.out() + run.err()).isEqualTo(Printable.lines(run.out() + run.err()));
        assertThat(run.exitCode() == ExitCode.OK || !(run.err() + run.out()).isBlank())
                .isTrue();
        cluster.state.written().forEach(this::assertReadable);
        return run.exitCode() == ExitCode.OK;
    }

    private void assertReadable(StateRecord record) {
        assertThat(codec.decode(codec.encode(record.key()), codec.encode(record.value())))
                .isEqualTo(new Decoded.Known(record));
    }
}
