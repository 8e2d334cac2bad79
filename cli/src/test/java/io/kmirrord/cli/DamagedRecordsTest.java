// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.fake.VerbFixture;
import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.TextMutations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Records from another writer: no record that readers accept makes a command fail, for this mirror or another. */
final class DamagedRecordsTest {
    private static final Path RECORDS =
            Path.of("..", "statemachine", "src", "test", "resources", "io/kmirrord/model/codec/records.jsonl");

    private static final int COMMANDS = 6;
    /** Most of this memory is allocated by the command-line parser, regardless of the record. */
    private static final long BYTES_PER_COMMAND = 16 << 20;

    private final StateCodec codec = new StateCodec();

    /** Returns valid records as text: the key, a space and the value. */
    private List<String> valid() throws IOException {
        List<String> all = new ArrayList<>(Files.readAllLines(RECORDS));
        all.removeIf(line -> line.endsWith(" null"));
        List<StateRecord> west = new ArrayList<>(VerbFixture.west().state.view().records());
        west.add(Samples.salvage("west", "orders", 0, 3, 1, 60_000));
        west.forEach(record -> all.add(
                text(codec.encode(record.key())) + " " + text(Objects.requireNonNull(codec.encode(record.value())))));
        return all;
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    @Test
    void noRecordStopsACommand() throws IOException {
        var valid = valid();
        var taken = new HostileInput("mirrorctl before damaged records", 250, COMMANDS * BYTES_PER_COMMAND)
                .feed(
                        random -> {
                            var line = valid.get(random.nextInt(valid.size()));
                            var end = line.indexOf("} {") + 1;
                            return line.substring(0, end) + " " + TextMutations.of(line.substring(end + 1), random);
                        },
                        this::isTaken);
        assertThat(taken).isPositive();
    }

    private boolean isTaken(String line) {
        var end = line.indexOf("} ") + 1;
        var decoded = codec.decode(
                line.substring(0, end).getBytes(StandardCharsets.UTF_8),
                line.substring(end + 1).getBytes(StandardCharsets.UTF_8),
                FakeCluster.NOW_MS);
        if (!(decoded instanceof Decoded.Known known)) {
            return false;
        }
        var cluster = VerbFixture.west();
        cluster.state.seed(Samples.mirror("bystander", "a"));
        cluster.state.seed(known.record());
        assertThat(runs(cluster, "list")).contains("bystander");
        assertThat(runs(cluster, "describe")).contains("bystander");
        assertThat(runs(cluster, "explain", "nowhere")).contains("bystander");
        assertThat(cluster.run("verify", "west", "--status").exitCode())
                .isIn(ExitCode.OK, ExitCode.REFUSED, ExitCode.PARTIAL, ExitCode.TIMEOUT, ExitCode.DIFFERENCES);
        runs(cluster, "salvage", "list", "west");
        runs(cluster, "failover", "west", "--dry-run");
        return true;
    }

    /** Returns the output, which must consist of lines of printable characters. */
    private static String runs(FakeCluster cluster, String... arguments) {
        var run = cluster.run(arguments);
        assertThat(run.exitCode()).as(run.err()).isIn(ExitCode.OK, ExitCode.REFUSED, ExitCode.PARTIAL);
        assertThat(run.out() + run.err()).isEqualTo(Printable.lines(run.out() + run.err()));
        return run.out();
    }
}
