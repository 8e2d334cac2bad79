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
        all.add(new IdleBridge());
        all.add(new IdleDaemon());
        all.add(new SwitchoverPause());
        all.add(new CommandLatency());
        all.add(new BusyPartitions());
        all.add(FailoverTime.SMALL);
        all.add(FailoverTime.LARGE);
        all.add(new SiteFailover());
        all.add(new MoveTime());
        all.add(new FailbackTime());
        all.add(new FailbackBytes());
        all.add(new Truncations());
        all.add(new Growth());
        all.add(new RpoCost());
        return all;
    }
}
