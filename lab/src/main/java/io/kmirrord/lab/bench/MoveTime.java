// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.mirror.Release;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares a failover and a failback of 1,000 partitions with three replicas with Kafka's own elections. Stateless. */
final class MoveTime implements Benchmark {
    static final String NAME = "moves";

    private static final int PARTITIONS = 1_000;
    private static final String FAILOVER = "failover";
    private static final String FAILBACK = "failback";
    private static final String FIRST = "first failback";
    private static final String MIRROR = "kmirrord, s";
    private static final String STOCK = "stock Kafka, s";
    private static final String EARLIER = Baseline.VERSION + ", s";
    private static final String SLOWEST = "slowest write, ms";
    private static final String STOCK_SLOWEST = "during the election, ms";
    private static final String SHRINKS = "ISR shrinks";
    private static final Map<String, Integer> ROUND_TRIPS_MS = Map.of("loopback", 0, "50 ms", 50);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(25);
    }

    @Override
    public String report(Samples samples) {
        Samples repeated = samples.rows(row -> !row.equals(FIRST));
        return samples.rows(FIRST::equals)
                        .table("move")
                        .value(MIRROR, 1)
                        .value(EARLIER, 1)
                        .ratio("ratio", MIRROR, EARLIER)
                        .value(STOCK, 1)
                        .ratio("ratio to stock", MIRROR, STOCK)
                + "\n"
                + repeated.table("move and round trip")
                        .value(MIRROR, 1)
                        .value(STOCK, 1)
                        .ratio("ratio", MIRROR, STOCK)
                        .target(row -> row.startsWith(FAILOVER) ? "≤ 5" : "≤ 3.5")
                + "\n"
                + samples.map(sample -> sample.named("during a " + sample.row(), sample.quantity()))
                        .table("other topics")
                        .value(SLOWEST, 0)
                        .value(STOCK_SLOWEST, 0)
                        .ratio("ratio", SLOWEST, STOCK_SLOWEST)
                        .value(SHRINKS, 0)
                        .target(row -> "≤ 2, and 0");
    }

    @Override
    public void measure(Run run) {
        List<String> cases = run.selected(List.of("loopback", "50 ms", Baseline.VERSION), name -> name);
        run.attemptWithCleanup("this build", cleanup -> {
            MoveSite site = start(run, cleanup, Release.present());
            MoveSite.Observed first = site.firstFailback();
            run.record(
                    FIRST,
                    Map.of(MIRROR, first.seconds(), SLOWEST, first.slowestWriteMs(), SHRINKS, (double)
                            first.isrShrinks()),
                    0,
                    false);
            // The first round of failovers and elections finds their code cold.
            for (int round = 0; round <= run.rounds(3) && run.hasTime(); round++) {
                for (String link : cases) {
                    if (ROUND_TRIPS_MS.containsKey(link) && (round > 0 || link.equals(cases.get(0)))) {
                        round(run, site, link, ROUND_TRIPS_MS.get(link), round);
                    }
                }
            }
        });
        if (cases.contains(Baseline.VERSION)) {
            firstFailback(run, EARLIER, 0);
            // Cold JVMs vary most, and each needs new clusters.
            for (int round = 1; round < run.rounds(3) && run.hasTime(); round++) {
                for (String contender : round % 2 == 1 ? List.of(EARLIER, MIRROR) : List.of(MIRROR, EARLIER)) {
                    firstFailback(run, contender, round);
                }
            }
        }
    }

    private static void firstFailback(Run run, String contender, int round) {
        boolean earlier = contender.equals(EARLIER);
        run.attemptWithCleanup(earlier ? Baseline.VERSION : "this build", cleanup -> {
            MoveSite site = start(run, cleanup, earlier ? Baseline.release() : Release.present());
            run.record(FIRST, contender, round, false, site.firstFailback().seconds());
        });
    }

    private static MoveSite start(Run run, Cleanup cleanup, Release release) {
        try {
            return new MoveSite(run, cleanup, release, run.scaled(PARTITIONS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void round(Run run, MoveSite site, String link, int roundTripMs, int round) {
        site.delay(Duration.ofMillis(roundTripMs));
        MoveSite.Observed failover = site.failover();
        StockMoves stock = site.stock();
        stock.prepareElection();
        MoveSite.Observed election = site.observe("election", stock::electAndWrite);
        double truncation = stock.truncateAfterElection();
        MoveSite.Observed failback = site.failback();
        run.record(FAILOVER + ", " + link, values(failover, election.seconds(), election), round, round > 0);
        run.record(FAILBACK + ", " + link, values(failback, truncation, election), round, round > 0);
        if (round == 0) {
            run.record(FIRST, Map.of(STOCK, truncation, STOCK_SLOWEST, election.slowestWriteMs()), 0, false);
        }
    }

    private static Map<String, Double> values(MoveSite.Observed move, double stockSeconds, MoveSite.Observed election) {
        Map<String, Double> values = new LinkedHashMap<>();
        values.put(MIRROR, move.seconds());
        values.put(STOCK, stockSeconds);
        values.put(SLOWEST, move.slowestWriteMs());
        values.put(STOCK_SLOWEST, election.slowestWriteMs());
        values.put(SHRINKS, (double) move.isrShrinks());
        return values;
    }
}
