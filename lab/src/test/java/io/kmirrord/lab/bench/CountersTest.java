// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.lab.bench.ThreadTimes.Task;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CountersTest {
    @Test
    void aProfileCountsNewAndEndedThreadsButNotTheCompiler() {
        ThreadTimes before = new ThreadTimes(
                0,
                9,
                Map.of("1", new Task("net-0", 1), "2", new Task("JIT CompilerThre", 5), "3", new Task("gone", 3)));
        ThreadTimes after = new ThreadTimes(
                10_000_000_000L,
                16.5,
                Map.of("1", new Task("net-0", 2), "2", new Task("JIT CompilerThre", 9), "4", new Task("net-12", 2)));

        assertThat(after.since(before).text())
                .isEqualTo("350.0 ms/s without JIT: JIT 400.0, net 300.0, ended threads 50.0");
    }

    @Test
    void theCompilerOfThisJvmIsRecognized() {
        assertThat(ThreadTimes.of(ProcessHandle.current().pid()).compilerSeconds())
                .isPositive();
    }

    @Test
    void stolenTimeAndDiskWaitsAreNotIdle() {
        Machine.Ticks before = Machine.Ticks.parse("cpu  100 0 0 100 0 0 0 0 0 0");

        assertThat(Machine.Ticks.parse("cpu  140 0 10 125 15 0 0 10 40 0").idlePercentSince(before))
                .isEqualTo(25);
    }

    @Test
    void shrinksOfInternalTopicsCountAsThoseOfOtherTopics() {
        List<String> log = List.of(
                "INFO [Partition wide-0-17 broker=1] Shrinking ISR from 1,2,3 to 1.",
                "INFO [Partition __mirror_state-0 broker=2] Shrinking ISR from 1,2,3 to 2.",
                "INFO [Partition wide-0 broker=2] Shrinking ISR from 1,2,3 to 2.",
                "INFO [Partition wide-0 broker=2] ISR updated to 2",
                "INFO [QuorumController id=1] Fencing broker 3 at epoch 7 because its session has timed out.");

        assertThat(IsrShrinks.parse(log, Set.of("wide-0"))).isEqualTo(new IsrShrinks(1, 2, 1));
    }
}
