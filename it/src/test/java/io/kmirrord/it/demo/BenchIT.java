// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.it.fixture.Console;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A small run of the benchmark, which does not check its performance figures. */
@Tag("bench")
final class BenchIT {
    @TempDir
    Path dir;

    @Test
    void everyReplicatorIsMeasured() throws Exception {
        var file = dir.resolve("bench.json");
        var bench = Console.run(
                "bench", "--quick", "--only=4 partitions, 0 ms", "--rounds=1", "--megabytes=20", "--json=" + file);
        assertThat(bench.exitCode()).as(bench.err()).isEqualTo(0);
        var results = new ObjectMapper().readTree(file.toFile());
        assertThat(results.path("copies"))
                .extracting(copy -> copy.path("copier").asText())
                .containsExactly("Kafka follower", "kmirrord", "MirrorMaker 2, tuned", "MirrorMaker 2");
    }

    @ParameterizedTest
    @CsvSource({
        "latency, '100 ms, warm'",
        "catch-up, '`fetch.yields.to.clients=true`, three replicas, warm'",
        "outage, '2.5 MB/s, 15 s outage, warm'",
        "small-batches, '50 partitions, warm'",
        "replicas, '1 KB random, 6 partitions, warm'",
        "rpo, 'batches of 1 KB, warm'",
        "lost-source, '`plan failback west`, after the failover, s, cold'"
    })
    void aBenchmarkFillsEveryCellOfItsRow(String name, String row) throws Exception {
        requireRow(row, "--only=" + name);
    }

    @ParameterizedTest
    @CsvSource({
        "idle, 100 topics, '1 mirror, 100 topics, 50 groups, warm'",
        "steady, TLS, 'MirrorMaker 2: destination CPU ÷ direct'",
        "failover, 'defaults|hung', 'hung follower, cold'",
        "commands, 20 partitions, '`failover`, 20 partitions, cold'",
        "moves, loopback, 'failback, loopback, cold'",
        "failback, '1,000', '1,000 partitions, warm'"
    })
    void aCaseFillsEveryCellOfItsRow(String name, String selected, String row) {
        requireRow(row, "--only=" + name, "--case=" + selected);
    }

    /** Listing the 250,000 producers of the larger case would take 9 MB. */
    @Test
    void theReadinessReportListsNoProducers() throws Exception {
        String row = "readiness: read by the daemon, MB";
        requireRow(row, "--only=growth", "--case=readiness");
        assertThat(new ObjectMapper()
                        .readTree(dir.resolve("bench.json").toFile())
                        .path("samples"))
                .filteredOn(sample -> sample.path("row").asText().startsWith(row))
                .hasSize(2)
                .allMatch(sample -> sample.path("value").asDouble() < 4);
    }

    private void requireRow(String row, String... selection) {
        Stream<String> small = Stream.of("bench", "--rounds=1", "--scale=0.05", "--json=" + dir.resolve("bench.json"));
        Console bench = Console.run(Stream.concat(small, Stream.of(selection)).toArray(String[]::new));

        assertThat(bench.exitCode()).as(bench.err()).isEqualTo(0);
        assertThat(bench.out().lines())
                .filteredOn(line -> line.startsWith("| " + row + " |"))
                .singleElement()
                .asString()
                .doesNotContain("|  |");
    }

    /** Also the first switchover to a source that has no state topic yet. */
    @Test
    void switchoversAreMeasured() throws Exception {
        Path file = dir.resolve("bench.json");

        Console bench = Console.run("bench", "--switchover", "--smoke", "--rounds=0", "--json=" + file);

        assertThat(bench.exitCode()).as(bench.err()).isEqualTo(0);
        assertThat(bench.err()).contains("creating the state topics on source");
        assertThat(new ObjectMapper().readTree(file.toFile()).path("samples"))
                .hasSize(2)
                .allMatch(pause -> pause.path("value").asDouble() > 0);
    }
}
