// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.HookTarget;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's own tests of the hooked classes give the same results with the agent as without it, on topics that are not mirrored (I25). */
@Tag("kafka")
final class KafkaSuiteIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final Map<Area, SuiteReport> HOOKED = new EnumMap<>(Area.class);

    /** {@code -Dkafka.areas=LOGS,REPLICAS} selects areas. */
    static Stream<Area> areas() {
        String selected = System.getProperty("kafka.areas");
        return selected == null
                ? Stream.of(Area.values())
                : Stream.of(selected.split(",", -1)).map(Area::valueOf);
    }

    @ParameterizedTest
    @MethodSource("areas")
    void theAgentChangesNoResult(Area area) throws IOException {
        SuiteReport hooked = hooked(area);
        SuiteReport stock = run(area.name(), SuiteMain.Mode.STOCK, area.tests());

        assertThat(stock.failed()).as("failures without the agent").isEmpty();
        assertThat(hooked.failed()).as("failures with the agent").isEmpty();
        assertThat(hooked.passed()).isEqualTo(stock.passed());
        assertThat(area.tests()).allMatch(hooked::hasPassed, "has a test that passed");
        assertThat(hooked.hookFailures()).isEmpty();
    }

    @Test
    void theTestsCallEveryHook() throws IOException {
        Set<String> called = new TreeSet<>();
        for (Area area : Area.values()) {
            called.addAll(hooked(area).calledHooks());
        }

        assertThat(called)
                .containsAll(Stream.of(HookTarget.class.getMethods())
                        .map(Method::getName)
                        .toList());
    }

    @Test
    void aFalsifiedHookFailsATest() throws IOException {
        // The area LOGS shows that this test passes with the real hook.
        SuiteReport falsified = run(
                "producers",
                SuiteMain.Mode.FALSIFIED,
                List.of(
                        "org.apache.kafka.storage.internals.log.ProducerStateManagerTest#testLastStableOffsetCompletedTxn"));

        assertThat(falsified.failed())
                .isNotEmpty()
                .allSatisfy((test, failure) -> assertThat(failure).contains("but was: <0>"));
    }

    private static SuiteReport hooked(Area area) throws IOException {
        SuiteReport report = HOOKED.get(area);
        if (report == null) {
            report = run(area.name(), SuiteMain.Mode.HOOKED, area.tests());
            HOOKED.put(area, report);
        }
        return report;
    }

    private static SuiteReport run(String name, SuiteMain.Mode mode, List<String> tests) throws IOException {
        SuiteReport report = SuiteProcess.run(CLUSTERS.dir().resolve(name + "-" + mode), mode, tests);
        System.out.printf(
                "%s Kafka's tests, %s, %s: %d passed, %d failed, %d hook methods called%n",
                Instant.now(),
                name,
                mode,
                report.passed().size(),
                report.failed().size(),
                report.calledHooks().size());
        return report;
    }
}
