// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.EventQueue;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Waits at the bridge for the commits that producers wait for, at an RPO limit of 0. It only saves time: {@link HighWatermarks}
 * finds whatever it misses. Confined to the shard's queue.
 */
final class AwaitedCommits {
    /** Each wait takes a thread of the bridge. Followers fetch many partitions together, so most waits end immediately. */
    private static final int MOST_IN_FLIGHT = 2;

    /** Short, because a partition with a slow follower delays those after it. */
    private static final int WAIT_MS = 50;

    private final EventQueue queue;
    private final BridgeClient bridge;
    private final Set<CopyRunner> queued = new LinkedHashSet<>();
    private final Set<CopyRunner> inFlight = new HashSet<>();

    AwaitedCommits(EventQueue queue, BridgeClient bridge) {
        this.queue = queue;
        this.bridge = bridge;
    }

    void add(CopyRunner runner) {
        queued.add(runner);
        sendNext();
    }

    private void sendNext() {
        for (Iterator<CopyRunner> all = queued.iterator(); all.hasNext() && inFlight.size() < MOST_IN_FLIGHT; ) {
            CopyRunner runner = all.next();
            Progress progress = runner.progress();
            if (progress == null || !progress.wantsHighWatermark()) {
                all.remove();
            } else if (inFlight.add(runner)) {
                all.remove();
                send(runner, progress.log().highWatermark() + 1);
            }
        }
    }

    private void send(CopyRunner runner, long offset) {
        long attempt = runner.attempt();
        Request request =
                new Request.Await(runner.target().partition(), runner.target().leaderEpoch(), offset, WAIT_MS);
        queue.then(bridge.send(request, Response.Awaited.class), (awaited, problem) -> {
            inFlight.remove(runner);
            if (awaited != null) {
                runner.handle(new CopyEvent.HighWatermark(attempt, awaited.highWatermark()));
            }
            sendNext();
        });
    }
}
