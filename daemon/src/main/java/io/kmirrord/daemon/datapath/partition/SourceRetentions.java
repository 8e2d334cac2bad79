// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.datapath.limits.Retention;
import io.kmirrord.protocol.net.SharedRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the retention of the source topics that are catching up, in one request at a time. Thread-safe; does not block. */
final class SourceRetentions {
    static final Duration REFRESH = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(SourceRetentions.class);

    private final SharedRequests<String, Map<String, ConfigAnswer>> requests;
    private final LongSupplier nanos;
    private final Map<String, Reading> readings = new HashMap<>();
    private final Map<String, CompletableFuture<?>> pending = new HashMap<>();

    private record Reading(Retention retention, long atNanos) {}

    SourceRetentions(Function<Set<String>, CompletableFuture<Map<String, ConfigAnswer>>> source, LongSupplier nanos) {
        this.requests = new SharedRequests<>(topics -> CompletableFuture.completedFuture(Set.copyOf(topics))
                .thenCompose(source)
                .exceptionally(problem -> {
                    LOG.debug("the source's retention is unknown, so its topics do not yield", problem);
                    return Map.of();
                }));
        this.nanos = nanos;
    }

    /** Returns the retention that was read last; {@link Retention#FOREVER} until the first request has ended. */
    synchronized Retention of(String topic) {
        Reading last = readings.get(topic);
        boolean due = last == null || nanos.getAsLong() - last.atNanos() >= REFRESH.toNanos();
        if (due && !pending.containsKey(topic)) {
            CompletableFuture<Map<String, ConfigAnswer>> request = requests.send(topic);
            pending.put(topic, request);
            var _ = request.thenAccept(responses -> store(topic, responses.get(topic)));
        }
        return last == null ? Retention.FOREVER : last.retention();
    }

    synchronized void forget(Set<String> topics) {
        readings.keySet().removeAll(topics);
        topics.stream().map(pending::remove).filter(Objects::nonNull).forEach(request -> request.cancel(false));
    }

    private synchronized void store(String topic, @Nullable ConfigAnswer response) {
        if (pending.remove(topic) != null) {
            readings.put(topic, new Reading(retention(response), nanos.getAsLong()));
        }
    }

    private static Retention retention(@Nullable ConfigAnswer response) {
        TopicConfigs configs = response == null ? null : response.configs();
        if (configs == null) {
            return Retention.UNKNOWN;
        }
        if (configs.isCompacted() && !configs.isDeleting()) {
            return Retention.FOREVER;
        }
        try {
            return new Retention(
                    Long.parseLong(configs.effective(TopicConfig.RETENTION_MS_CONFIG)),
                    Long.parseLong(configs.effective(TopicConfig.RETENTION_BYTES_CONFIG)));
        } catch (NumberFormatException notReported) {
            return Retention.UNKNOWN;
        }
    }
}
