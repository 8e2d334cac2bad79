// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.config.FetchConfig;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.settings.SettingsException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a daemon's limits up to date. It reloads them when the config file changes, and tracks the produce latency of the local broker.
 * Thread-safe.
 */
public final class LimitWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LimitWatch.class);
    private static final Duration READ_AGAIN = Duration.ofSeconds(2);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

    private final EventQueue queue = new EventQueue("kmirrord-limits");
    private final FetchPace pace = new FetchPace(System::nanoTime, queue::schedule);
    private final ConfigFile file;
    private final BridgeClient bridge;
    private boolean yields;
    private CatchUpThrottle care = new CatchUpThrottle();
    private @Nullable Reading last;

    private record Reading(
            long nanos, Response.ProduceTimes times, long catchUpBytes, long paidBytes, long committedBytes) {
        private long requests() {
            return times.requests();
        }
    }

    private LimitWatch(ConfigFile file, BridgeClient bridge) {
        this.file = file;
        this.bridge = bridge;
    }

    /**
     * Starts the watch.
     *
     * @param config as last read from the file
     */
    public static LimitWatch start(FetchConfig config, ConfigFile file, BridgeClient bridge) {
        LimitWatch watch = new LimitWatch(file, bridge);
        watch.queue.post(() -> watch.take(config));
        watch.queue.repeat(watch::readAgain, READ_AGAIN);
        watch.queue.schedule(watch::ask, ASK_AGAIN);
        return watch;
    }

    /** The pace of all fetches. */
    public FetchPace pace() {
        return pace;
    }

    private void take(FetchConfig config) {
        pace.limitAll(config.bytesPerSecond());
        yields = config.yields();
    }

    private void readAgain() {
        CompletableFuture<Optional<DaemonConfig>> read = CompletableFuture.supplyAsync(() -> {
            try {
                return file.changed();
            } catch (SettingsException e) {
                throw new CompletionException(e);
            }
        });
        queue.then(read, (changed, problem) -> {
            if (changed == null) {
                LOG.warn(
                        "the daemon's configuration file changed and is invalid; keeping the current limits: {}",
                        problem == null ? null : problem.getMessage());
            } else {
                changed.map(DaemonConfig::fetch).ifPresent(fetch -> {
                    LOG.info(
                            "read again: fetch.bytes.per.second={}, fetch.yields.to.clients={}; other settings, except credentials, count"
                                    + " after a restart",
                            fetch.bytesPerSecond(),
                            fetch.yields());
                    take(fetch);
                });
            }
        });
    }

    private void ask() {
        if (!yields) {
            follow(null);
            queue.schedule(this::ask, ASK_AGAIN);
            return;
        }
        queue.then(bridge.send(new Request.ProduceTimes(), Response.ProduceTimes.class), (times, problem) -> {
            if (times == null) {
                // There is no bridge at the moment. Without statistics nothing is limited.
                LOG.debug("the times of produce requests are not known", problem);
            }
            follow(times);
            queue.schedule(this::ask, ASK_AGAIN);
        });
    }

    private void follow(Response.@Nullable ProduceTimes times) {
        Reading before = last;
        Reading now = times == null
                ? null
                : new Reading(System.nanoTime(), times, pace.catchUpBytes(), pace.paidBytes(), pace.committedBytes());
        last = now;
        if (before == null || now == null || now.requests() < before.requests()) {
            care = new CatchUpThrottle();
            pace.limitCatchUp(0);
            return;
        }
        pace.limitCatchUp(care.next(
                (now.nanos - before.nanos) / 1e9,
                now.requests() - before.requests(),
                now.times.squaredMs() - before.times.squaredMs(),
                now.catchUpBytes - before.catchUpBytes,
                now.paidBytes - before.paidBytes,
                now.committedBytes - before.committedBytes));
    }

    @Override
    public void close() {
        queue.close();
    }
}
