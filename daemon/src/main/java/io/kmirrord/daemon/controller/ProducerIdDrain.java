// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Node;

/**
 * Takes producer ids from brokers until each assigns one that is high enough. A broker holds up to two blocks of 1,000, which it received
 * before the ids were reserved and would still assign to its clients afterwards.
 *
 * <p>The ids are requested from each specific broker, which Kafka's public clients cannot do: they use any broker. The connections are
 * those of Kafka's own network client, so the daemon's security settings apply to them too. Thread-safe; each run has its own thread.
 */
public final class ProducerIdDrain implements AutoCloseable {
    private static final String THREAD = "kmirrord-producer-ids";

    private final Map<String, Object> client;
    private final Set<DrainRun> runs = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Creates a drain; nothing is connected yet.
     *
     * @param client properties of Kafka's clients, as for an Admin client
     */
    public ProducerIdDrain(Map<String, Object> client) {
        this.client = Map.copyOf(client);
    }

    /**
     * Drains brokers, all concurrently. Idempotent: only a few ids are taken from a broker that is already drained.
     *
     * @param brokers addresses by id, on the listener that the properties are for
     * @param least 1 or more
     * @param within the timeout, after which brokers that are not drained are abandoned; the future completes soon after
     * @return fails if no connection can be made at all, for example because Kafka's client rejects the settings
     */
    public CompletableFuture<DrainReport> drain(Map<Integer, Endpoint> brokers, long least, Duration within) {
        List<Node> nodes = new ArrayList<>();
        brokers.forEach((id, address) -> nodes.add(new Node(id, address.host(), address.port())));
        DrainRun run = new DrainRun(client, nodes, least, within);
        CompletableFuture<DrainReport> report = new CompletableFuture<>();
        runs.add(run);
        if (closed) {
            run.stop();
        }
        Threads.start(THREAD, () -> {
            try {
                report.complete(report(run.run()));
            } catch (RuntimeException e) {
                report.completeExceptionally(e);
            } finally {
                runs.remove(run);
            }
        });
        return report;
    }

    private static DrainReport report(Map<Integer, BrokerDrain> draws) {
        Map<Integer, Undrained> undrained = new HashMap<>();
        draws.forEach((broker, draw) -> {
            Undrained why = draw.undrained();
            if (why != null) {
                undrained.put(broker, why);
            }
        });
        return new DrainReport(draws.keySet(), undrained);
    }

    /** Stops the running drains, whose brokers count as not drained. Idempotent; does not block. */
    @Override
    public void close() {
        closed = true;
        runs.forEach(DrainRun::stop);
    }
}
