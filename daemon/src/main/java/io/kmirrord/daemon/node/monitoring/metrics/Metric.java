// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.stream.IntStream;

/** The daemon's own metrics, each with its scraped name, labels and help text. Immutable. */
public enum Metric {
    PARTITIONS(Kind.GAUGE, "kmirrord_partitions", "Mirror partitions led by this node, by state", "mirror", "state"),
    PARTITIONS_EXPECTED(
            Kind.GAUGE,
            "kmirrord_partitions_expected",
            "Partitions of the mirror across the cluster; published by the mirror's coordinator",
            "mirror"),
    PARTITIONS_UNOWNED(
            Kind.GAUGE,
            "kmirrord_partitions_unowned",
            "Expected partitions that no daemon manages: they have no leader, or the leader has no working"
                    + " daemon or storage bridge",
            "mirror"),
    FINDINGS(
            Kind.GAUGE,
            "kmirrord_findings",
            "Partitions, topics or other items that keep a mirror from being healthy, by finding; each daemon publishes"
                    + " those of the partitions that it leads, and the coordinator those of discovery, the syncs and the ISR",
            "mirror",
            "code",
            "reason"),
    RECOVERY_POINT(
            Kind.GAUGE,
            "kmirrord_mirror_consistent_recovery_point",
            "1 if the latest search found a recovery point for a consistent failover and is recent, else 0; published by the"
                    + " coordinator while the mirror needs its journal and has running topics",
            "mirror"),
    RECOVERY_POINT_AGE(
            Kind.GAUGE,
            "kmirrord_mirror_consistent_recovery_point_age_seconds",
            "Age of the newest consistent recovery point, for the set of topics that is furthest back; published by the"
                    + " coordinator while every topic has a recovery point",
            "mirror"),
    READINESS_ITEMS(
            Kind.GAUGE,
            "kmirrord_mirror_readiness_items",
            "Items of the readiness report of mirrorctl check whose status is open or unknown, without the health; published by the"
                    + " coordinator while the mirror has running topics, and up to 15 minutes old",
            "mirror",
            "status"),
    WITHOUT_STANDBY(
            Kind.GAUGE,
            "kmirrord_mirror_topics_without_standby",
            "Topics that were failed over and that the source is not known to mirror back; 0 if check.dismissed has standby."
                    + " Published by the coordinator",
            "mirror"),
    RPO_USED(
            Kind.GAUGE,
            "kmirrord_rpo_used_ratio",
            "Largest part of its RPO limit that a partition led by this broker has used; at 1 it rejects writes."
                    + " Published by the daemons of the source",
            "mirror"),
    NOT_SYNCED(
            Kind.GAUGE,
            "kmirrord_not_synced",
            "Groups, configs and other resources that are not synced, by reason; published by the mirror's"
                    + " coordinator and listed by mirrorctl describe",
            "mirror",
            "reason"),
    GROUP_OFFSETS_COMMITTED(
            Kind.GAUGE,
            "kmirrord_group_offsets_committed",
            "Consumer group offsets committed since this daemon became the mirror's coordinator",
            "mirror"),
    GROUP_SYNC_AGE(
            Kind.GAUGE,
            "kmirrord_group_sync_age_seconds",
            "Time since the synced group offsets were read on the source, including their wait for replication; before the first sync, since this daemon became the coordinator",
            "mirror"),
    MIRROR_LAG_SUM_RECORDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_sum_records",
            "Replication lag in offsets, summed over the mirror's partitions led by this node",
            "mirror"),
    MIRROR_LAG_MAX_RECORDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_max_records",
            "Maximum replication lag in offsets among the mirror's partitions led by this node",
            "mirror"),
    MIRROR_LAG_SUM_SECONDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_sum_seconds",
            "Replication lag in seconds, summed over the mirror's partitions led by this node",
            "mirror"),
    MIRROR_LAG_MAX_SECONDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_max_seconds",
            "Maximum time since a partition of the mirror led by this node was last caught up with the"
                    + " source; grows while the source is unreachable",
            "mirror"),
    MIRROR_LAG_UNKNOWN(
            Kind.GAUGE,
            "kmirrord_mirror_lag_unknown_partitions",
            "Partitions led by this node that should be replicating and whose lag is unknown, for example"
                    + " during initial replication",
            "mirror"),
    SOURCE_AWAY(
            Kind.GAUGE,
            "kmirrord_source_away_seconds",
            "Time since the source last responded to this daemon; 0 while the source is reachable",
            "mirror"),
    COPY_DIFFERENCES(
            Kind.GAUGE,
            "kmirrord_copy_differences",
            "Differences from the source that the last verification found in replicas of partitions led by"
                    + " this node; listed by mirrorctl verify --status",
            "mirror"),
    VERIFY_AGE(
            Kind.GAUGE,
            "kmirrord_verify_age_seconds",
            "Maximum time since the last full verification started, among partitions led by this node;"
                    + " absent until each has been fully verified",
            "mirror"),
    PARTITION_LAG_RECORDS(
            Kind.GAUGE,
            "kmirrord_partition_lag_records",
            "Last known replication lag of the partition in offsets; absent while unknown",
            "mirror",
            "topic",
            "partition"),
    PARTITION_LAG_SECONDS(
            Kind.GAUGE,
            "kmirrord_partition_lag_seconds",
            "Time since the partition was last caught up with the source; absent while unknown",
            "mirror",
            "topic",
            "partition"),
    PARTITION_VERIFIED_OFFSET(
            Kind.GAUGE,
            "kmirrord_partition_verified_offset",
            "Offset below which the partition has been compared with the source; absent before the first"
                    + " verification",
            "mirror",
            "topic",
            "partition"),
    PARTITION_SERIES_LEFT_OUT(
            Kind.GAUGE,
            "kmirrord_partition_series_left_out",
            "Partitions led by this node that have no series of their own because"
                    + " metrics.partition.series.max is exceeded"),
    FETCHED_BYTES(
            Kind.COUNTER, "kmirrord_fetched_bytes_total", "Bytes of record batches fetched from the source", "mirror"),
    APPENDED_BYTES(
            Kind.COUNTER,
            "kmirrord_appended_bytes_total",
            "Bytes of record batches acknowledged by the storage bridge",
            "mirror"),
    APPENDED_BATCHES(
            Kind.COUNTER,
            "kmirrord_appended_batches_total",
            "Record batches acknowledged by the storage bridge",
            "mirror"),
    APPEND_DURATION(
            Kind.TIMER,
            "kmirrord_append_duration_seconds",
            "Time from sending batches to the storage bridge until its acknowledgement",
            "mirror"),
    APPEND_DURATION_MAX(
            Kind.GAUGE,
            "kmirrord_append_duration_seconds_max",
            "Maximum append duration in the last few minutes",
            "mirror"),
    VERIFIED_BYTES(
            Kind.COUNTER,
            "kmirrord_verified_bytes_total",
            "Bytes of record batches read from the source for verification",
            "mirror"),
    GAPS(
            Kind.COUNTER,
            "kmirrord_gaps_total",
            "Number of times the source deleted records of a partition before they were replicated",
            "mirror"),
    GAP_OFFSETS(
            Kind.COUNTER,
            "kmirrord_gap_offsets_total",
            "Offsets skipped because the source deleted them before they were replicated",
            "mirror"),
    FAILURES(
            Kind.COUNTER,
            "kmirrord_failures_total",
            "Number of times a partition became FAILED, by reason",
            "mirror",
            "code"),
    FETCH_MEMORY_USED(
            Kind.GAUGE,
            "kmirrord_fetch_memory_used_bytes",
            "Memory used by fetched data that has not been appended yet"),
    FETCH_MEMORY_LIMIT(
            Kind.GAUGE, "kmirrord_fetch_memory_limit_bytes", "Memory limit for fetched data (fetch.memory.bytes)"),
    CATCH_UP_LIMIT(
            Kind.GAUGE,
            "kmirrord_catch_up_limit_bytes_per_second",
            "Fetch throughput limit for partitions with a large lag, beyond twice their write rate on the source,"
                    + " which protects the local broker's"
                    + " producers; 0 means no limit, because there are no producers, the unthrottled rate is being measured, or fetch.yields.to.clients is false"),
    LIMITED_PARTITIONS(
            Kind.GAUGE,
            "kmirrord_limited_partitions",
            "Partitions whose next fetch is throttled, by limit: the mirror's setting, the daemon's"
                    + " setting, or clients of the local broker; absent if none is throttled",
            "mirror",
            "limit"),
    BRIDGE_CONNECTED(
            Kind.GAUGE,
            "kmirrord_bridge_connected",
            "1 if the local storage bridge responds on its socket, otherwise 0"),
    BRIDGE_LINKED(
            Kind.GAUGE,
            "kmirrord_bridge_linked",
            "1 if the storage bridge linked to its broker, 0 if it rejects every operation or its status"
                    + " is unknown"),
    HOOK_FAILURES(
            Kind.COUNTER,
            "kmirrord_bridge_hook_failures_total",
            "Failures of a hook of the storage bridge since the broker started",
            "hook"),
    LOG_DIR_FREE(
            Kind.GAUGE, "kmirrord_log_dir_free_bytes", "Free space in a log directory of this node's broker", "dir"),
    LOG_DIR_FLOOR(
            Kind.GAUGE,
            "kmirrord_log_dir_floor_bytes",
            "Free space in a log directory at which its mirror partitions stop replicating",
            "dir"),
    STATE_TOPIC_HEALTHY(
            Kind.GAUGE,
            "kmirrord_state_topic_healthy",
            "1 if this daemon can read and write the state topic, otherwise 0"),
    CERTIFICATE_EXPIRY(
            Kind.GAUGE,
            "kmirrord_certificate_expiry_timestamp_seconds",
            "Expiry time of a client certificate of this daemon, in seconds since the Unix epoch; used_for"
                    + " is destination, or source followed by a profile name",
            "used_for",
            "file"),
    STATE_RECORDS_SKIPPED(
            Kind.COUNTER,
            "kmirrord_state_topic_skipped_records_total",
            "Unreadable records in the state topic that were skipped"),
    SNAPSHOT_AGE(
            Kind.GAUGE,
            "kmirrord_snapshot_age_seconds",
            "Age of the state that the gauges report; more than a few seconds means that the daemon's"
                    + " queues are stalled"),
    BUILD(Kind.INFO, "kmirrord_build_info", "Always 1; the label identifies the running version", "version");

    public enum Kind {
        GAUGE,
        COUNTER,
        /** A histogram of durations. */
        TIMER,
        /** A gauge of constant 1 whose labels carry the value. */
        INFO
    }

    private final Kind kind;
    private final String exposedName;
    private final String help;
    /** Joined by commas: a list would be a mutable type in an enum. */
    private final String labels;

    Metric(Kind kind, String exposedName, String help, String... labels) {
        this.kind = kind;
        this.exposedName = exposedName;
        this.help = help;
        this.labels = String.join(",", labels);
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the name as Prometheus stores it, including the unit and the suffix of counters. */
    public String exposedName() {
        return exposedName;
    }

    /** Returns the help text, a phrase without a final period. */
    public String help() {
        return help;
    }

    /** Names of its labels, in the order of their values. */
    public List<String> labels() {
        return labels.isEmpty() ? List.of() : List.of(labels.split(",", -1));
    }

    /**
     * Pairs the names of its labels with values, in their order.
     *
     * @throws IllegalArgumentException when there are more or fewer values than labels
     */
    Tags tags(String... values) {
        List<String> names = labels();
        if (values.length != names.size()) {
            throw new IllegalArgumentException(
                    values.length + " values for " + this + "; accepted: one for each of " + names);
        }
        return Tags.of(IntStream.range(0, values.length)
                .mapToObj(i -> Tag.of(names.get(i), values[i]))
                .toList());
    }

    /** The name to register: the registry adds the suffixes of its format. */
    String id() {
        return switch (kind) {
            case GAUGE -> exposedName;
            case INFO -> exposedName.substring(0, exposedName.length() - "_info".length());
            case COUNTER -> exposedName.substring(0, exposedName.length() - "_total".length());
            case TIMER -> exposedName.substring(0, exposedName.length() - "_seconds".length());
        };
    }
}
