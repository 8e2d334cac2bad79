// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Partitions that fetch as fast as they may, in simulated time. */
final class FetchPaceTest {
    private static final long MB = 1_000_000;

    private long now;
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final FetchPace pace = new FetchPace(() -> now, (task, delay) -> timers.add(task));
    private final Allowance idle = new Allowance();
    private final Map<String, Long> fetched = new HashMap<>();

    /** Fetches sequentially; each response arrives immediately. */
    private void read(String mirror, String partition, long bytes, boolean farBehind) {
        Runnable[] next = new Runnable[1];
        next[0] = () -> {
            fetched.merge(partition, bytes, Long::sum);
            timers.add(() -> {
                if (pace.of(mirror).turn(bytes, farBehind, idle, next[0])) {
                    next[0].run();
                }
            });
        };
        timers.add(() -> {
            if (pace.of(mirror).turn(bytes, farBehind, idle, next[0])) {
                next[0].run();
            }
        });
    }

    private void run(Duration time) {
        long end = now + time.toNanos();
        for (; now < end; now += Duration.ofMillis(5).toNanos()) {
            for (int due = timers.size(); due > 0; due--) {
                timers.remove().run();
            }
        }
    }

    private long fetched(String partition) {
        return fetched.getOrDefault(partition, 0L);
    }

    @Test
    void partitionsOfAllMirrorsShareTheLimitOfTheDaemon() {
        pace.limitAll(10 * MB);
        for (int i = 0; i < 4; i++) {
            read("small", "s" + i, MB, true);
        }
        for (int i = 0; i < 16; i++) {
            read("large", "l" + i, MB, true);
        }
        run(Duration.ofSeconds(60));
        assertThat(fetched.values()).allSatisfy(bytes -> assertThat(bytes).isBetween(29 * MB, 31 * MB));
    }

    @Test
    void theLimitOfOneMirrorDoesNotDelayOthers() {
        pace.of("a").limit(MB);
        read("a", "limited", MB, true);
        read("b", "free", MB, true);
        run(Duration.ofSeconds(10));
        assertThat(fetched("limited")).isBetween(9 * MB, 12 * MB);
        assertThat(fetched("free")).isEqualTo(2_000 * MB);
    }

    @Test
    void aRaisedLimitAppliesImmediately() {
        pace.limitAll(1_000);
        read("a", "p", MB, true);
        run(Duration.ofSeconds(10));
        assertThat(fetched("p")).isEqualTo(MB);
        assertThat(pace.status().waiting()).isEqualTo(Map.of("a", Map.of(FetchPace.Reason.DAEMON, 1)));
        pace.limitAll(10 * MB);
        run(Duration.ofSeconds(10));
        assertThat(fetched("p")).isBetween(100 * MB, 103 * MB);
        pace.limitAll(0);
        run(Duration.ofSeconds(1));
        assertThat(fetched("p")).isGreaterThan(250 * MB);
        assertThat(pace.status()).isEqualTo(FetchPace.Status.NONE);
    }

    @Test
    void nearlyCaughtUpPartitionsDoNotWaitBehindLargeCatchUps() {
        pace.limitAll(10 * MB);
        for (int i = 0; i < 100; i++) {
            read("a", "large" + i, MB, true);
        }
        run(Duration.ofSeconds(5));
        read("a", "small", 1_000, false);
        run(Duration.ofSeconds(1));
        assertThat(fetched("small")).as("one in 5 ms").isGreaterThan(190_000);
    }

    @Test
    void theCatchUpLimitAppliesOnlyToPartitionsThatAreFarBehind() {
        pace.limitCatchUp(MB);
        read("a", "behind", MB, true);
        read("a", "recent", MB, false);
        run(Duration.ofSeconds(10));
        assertThat(fetched("behind")).isBetween(9 * MB, 12 * MB);
        assertThat(fetched("recent")).isEqualTo(2_000 * MB);
        assertThat(pace.catchUpBytes()).isEqualTo(fetched("behind"));
        assertThat(pace.status()).isEqualTo(new FetchPace.Status(MB, Map.of("a", Map.of(FetchPace.Reason.CLIENTS, 1))));
    }

    @Test
    void countedBytesThatDidNotArriveAreRefunded() {
        pace.limitAll(MB);
        Runnable[] next = new Runnable[1];
        next[0] = () -> {
            fetched.merge("p", 1L, Long::sum);
            pace.of("a").spent(-MB, true, idle);
            timers.add(
                    () -> assertThat(pace.of("a").turn(MB, true, idle, next[0])).isFalse());
        };
        timers.add(() -> assertThat(pace.of("a").turn(MB, true, idle, next[0])).isFalse());
        run(Duration.ofSeconds(10));
        assertThat(fetched("p")).isGreaterThan(900);
    }
}
