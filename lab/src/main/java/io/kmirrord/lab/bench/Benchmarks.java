// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.util.ArrayList;
import java.util.List;

/** The list of benchmarks. */
final class Benchmarks {
    private Benchmarks() {}

    /** Returns the benchmarks in the order in which they run. */
    static List<Benchmark> all() {
        List<Benchmark> all = new ArrayList<>();
        all.add(new Throughput(Throughput.ALL, false));
        all.add(new Replicas());
        all.add(new SmallBatches());
        all.add(new SteadyCost(false));
        all.add(new EndToEnd(EndToEnd.NETWORKS));
        all.add(new CatchUp());
        all.add(new OutageRecovery(OutageRecovery.MEGABYTES_PER_SECOND, OutageRecovery.OUTAGE_SECONDS));

        all.add(new IdleDaemon());
        all.add(new CommandTimes());
        all.add(new SwitchoverPause());
        all.add(new LostSource(LostSource.PARTITIONS, OutageRecovery.OUTAGE_SECONDS));
        all.add(new FailoverTime());
        all.add(new MoveTime());
        all.add(new FailbackTime());

        all.add(new Growth());
        all.add(new RpoCost());
        return all;
    }
}
