// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.testkit.workload.Workload;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the whole workload from one broker to three, as a new user first runs it. */
@Tag("tools")
final class DemoIT {
    private static final String FINDING = "(?m)[A-Z_]{3,}]$";

    @Test
    @Tag("push")
    void everyKindOfBatchArrivesEqualAndNothingIsLeftRunning() throws Exception {
        requireEqual();
    }

    /** Both clusters use TLS and authentication, and an authorizer that gives each user the permissions of the security guide. */
    @Test
    void theDemoAlsoWorksOnSecuredClusters() throws Exception {
        requireEqual("--secured");
    }

    private static void requireEqual(String... options) throws Exception {
        var before = children();
        var demo = Console.run(Stream.concat(Stream.of("demo", "-o", "json", "--timeout", "300"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(demo.exitCode()).as(demo.err() + demo.out()).isEqualTo(0);

        requireOnlyScriptedWarnings(demo.err());
        var json = demo.json();
        assertThat(json.path("equal").asBoolean()).isTrue();
        // Some partitions of a trimmed topic are empty.
        var bytes = new HashMap<String, Long>();
        for (var row : json.path("partitions")) {
            assertThat(row.path("replicas").asInt()).as(row.toString()).isEqualTo(3);
            assertThat(row.path("bytesEqual").asBoolean()).as(row.toString()).isTrue();
            assertThat(row.path("consumersEqual").asBoolean())
                    .as(row.toString())
                    .isTrue();
            bytes.merge(row.path("scenario").asText(), row.path("bytes").asLong(), Long::sum);
        }
        assertThat(bytes.keySet())
                .containsExactlyInAnyOrderElementsOf(Workload.names().stream()
                        .filter(name -> !name.equals("bulk"))
                        .toList());
        assertThat(bytes.values()).allMatch(sum -> sum > 0);
        JsonNode story = json.path("story");
        assertThat(story.path("salvaged").asLong()).as(story.toString()).isEqualTo(12);
        assertThat(story.path("recovered").asLong()).isEqualTo(12);
        assertThat(story.path("onBothClusters").asLong())
                .isGreaterThan(1_500)
                .isEqualTo(story.path("acknowledged").asLong() - 12);
        assertThat(story.path("duplicates").asLong(-1)).isZero();
        assertThat(story.at("/bank/exact").asInt()).isEqualTo(40);
        assertThat(demo.err())
                .containsSubsequence("the first records are on the destination", "writing the workload: producers")
                .contains("salvaged and truncated")
                .doesNotContain("consistent.failover");
        assertThat(children()).isSubsetOf(before);
    }

    /** Only the failover has a reason to warn: the script has paused the mirror and killed the source. */
    private static void requireOnlyScriptedWarnings(String progress) {
        String[] parts = progress.split("demo: (killing|restarting) the source", -1);
        assertThat(parts).hasSize(3);
        assertThat(progress).doesNotContainIgnoringCase("warn");
        assertThat(parts[0] + parts[2]).doesNotContainPattern(FINDING);
        assertThat(parts[1]).contains("[PAUSED]");
        assertThat(parts[1].replaceAll("\\[(PAUSED|ROUND_FAILED|DISCOVERY_STALE)]", ""))
                .doesNotContainPattern(FINDING);
    }

    /** Returns every running process that this JVM has started, directly or indirectly. */
    private static Set<Long> children() {
        return ProcessHandle.current()
                .descendants()
                .filter(ProcessHandle::isAlive)
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
    }
}
