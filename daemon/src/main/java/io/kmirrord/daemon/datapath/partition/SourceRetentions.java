// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.datapath.limits.Retention;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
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

    private final Function<Set<String>, CompletableFuture<Map<String, ConfigAnswer>>> source;
    private final LongSupplier nanos;
    private final Map<String, Reading> readings = new HashMap<>();
    private final Set<String> wanted = new HashSet<>();
    private boolean reading;

    private record Reading(Retention retention, long atNanos) {}

    SourceRetentions(Function<Set<String>, CompletableFuture<Map<String, ConfigAnswer>>> source, LongSupplier nanos) {
        this.source = source;
        this.nanos = nanos;
    }

    /** Returns the retention that was read last; {@link Retention#FOREVER} until the first request has ended. */
    synchronized Retention of(String topic) {
        Reading last = readings.get(topic);
        if (last == null || nanos.getAsLong() - last.atNanos() >= REFRESH.toNanos()) {
            wanted.add(topic);
            if (!reading) {
                read(Set.copyOf(wanted));
            }
        }
        return last == null ? Retention.FOREVER : last.retention();
    }

    synchronized void forget(Set<String> topics) {
        readings.keySet().removeAll(topics);
        wanted.removeAll(topics);
    }

    private void read(Set<String> topics) {
        reading = true;
        var _ = CompletableFuture.completedFuture(topics).thenCompose(source).whenComplete((responses, problem) -> {
            if (problem != null) {
                LOG.debug("the source's retention is unknown, so its topics do not yield", problem);
            }
            store(topics, Objects.requireNonNullElse(responses, Map.of()));
        });
    }

    private synchronized void store(Set<String> topics, Map<String, ConfigAnswer> responses) {
        for (String topic : topics) {
            if (wanted.remove(topic)) {
                readings.put(topic, new Reading(retention(responses.get(topic)), nanos.getAsLong()));
            }
        }
        reading = false;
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
