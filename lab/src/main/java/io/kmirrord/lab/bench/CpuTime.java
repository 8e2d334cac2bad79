// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.time.Duration;
import java.util.Collection;
import java.util.Locale;
import java.util.function.DoubleSupplier;

/** The CPU time of some JVMs together, and the part of it that went to JIT compilation. Immutable. */
record CpuTime(double seconds, double compilerSeconds) {
    static final String COMPILATION = "JIT, %";
    private static final double WARM_PERCENT = 5;

    /** Returns the CPU time that the processes use while {@code work} runs. */
    static CpuTime of(Collection<Long> pids, Runnable work) {
        CpuTime before = total(pids);
        work.run();
        return total(pids).since(before);
    }

    CpuTime since(CpuTime before) {
        return new CpuTime(seconds - before.seconds, compilerSeconds - before.compilerSeconds);
    }

    static CpuTime total(Collection<Long> pids) {
        return new CpuTime(
                pids.stream().mapToDouble(Usage::cpuSeconds).sum(),
                pids.stream()
                        .map(ThreadTimes::of)
                        .mapToDouble(ThreadTimes::compilerSeconds)
                        .sum());
    }

    double compilerPercent() {
        return seconds == 0 ? 0 : 100 * compilerSeconds / seconds;
    }

    /** Repeats a round, which returns its {@link #compilerPercent}, until that is below 5 twice in a row, or until the scaled limit. Reports show the share that remained. */
    static void warmUp(Run run, String contender, Duration limit, DoubleSupplier round) {
        long endNanos = System.nanoTime() + run.scaled(limit).toNanos();
        int warmRounds = 0;
        while (warmRounds < 2 && System.nanoTime() - endNanos < 0 && run.hasTime()) {
            double percent = round.getAsDouble();
            run.note(String.format(Locale.ROOT, "warming up %s: %.1f%% compilation", contender, percent));
            warmRounds = percent < WARM_PERCENT ? warmRounds + 1 : 0;
        }
    }
}
