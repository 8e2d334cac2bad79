// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.monitoring.metrics;

import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.stream.IntStream;

/** Every metric of the daemon itself: its name as scraped, its labels, what it says. Immutable. */
public enum Metric {
    PARTITIONS(Kind.GAUGE, "kmirrord_partitions", "Mirror partitions led here, by state", "mirror", "state"),
    PARTITIONS_EXPECTED(
            Kind.GAUGE,
            "kmirrord_partitions_expected",
            "Partitions of the mirror in the whole cluster; published by the mirror's coordinator",
            "mirror"),
    PARTITIONS_UNOWNED(
            Kind.GAUGE,
            "kmirrord_partitions_unowned",
            "Those of the expected partitions that no daemon acts for: no leader, or no live daemon or bridge beside"
                    + " it",
            "mirror"),
    NOT_SYNCED(
            Kind.GAUGE,
            "kmirrord_not_synced",
            "Groups, configs and the like that are skipped, by reason; published by the mirror's coordinator,"
                    + " named by mirrorctl describe",
            "mirror",
            "reason"),
    GROUP_OFFSETS_COMMITTED(
            Kind.GAUGE,
            "kmirrord_group_offsets_committed",
            "Offsets of consumer groups that were committed since this daemon coordinates the mirror",
            "mirror"),
    GROUP_SYNC_AGE(
            Kind.GAUGE,
            "kmirrord_group_sync_age_seconds",
            "Since group offsets were last compared with the source; absent before the first time",
            "mirror"),
    MIRROR_LAG_SUM_RECORDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_sum_records",
            "Offsets that the source is ahead, added over the mirror's partitions led here",
            "mirror"),
    MIRROR_LAG_MAX_RECORDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_max_records",
            "Offsets that the source is ahead, of the worst of the mirror's partitions led here",
            "mirror"),
    MIRROR_LAG_SUM_SECONDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_sum_seconds",
            "Age of the copies, added over the mirror's partitions led here",
            "mirror"),
    MIRROR_LAG_MAX_SECONDS(
            Kind.GAUGE,
            "kmirrord_mirror_lag_max_seconds",
            "Time since the copy last held all that the source had, of the worst of the mirror's partitions led here;"
                    + " grows while the source is away",
            "mirror"),
    MIRROR_LAG_UNKNOWN(
            Kind.GAUGE,
            "kmirrord_mirror_lag_unknown_partitions",
            "Partitions led here that should follow the source and whose lag is not known, such as in a first copy",
            "mirror"),
    SOURCE_AWAY(
            Kind.GAUGE,
            "kmirrord_source_away_seconds",
            "Time since the source last answered this daemon; 0 while it answers",
            "mirror"),
    COPY_DIFFERENCES(
            Kind.GAUGE,
            "kmirrord_copy_differences",
            "Places where replicas of partitions led here differ from the source, as their last comparisons found;"
                    + " named by mirrorctl verify --status",
            "mirror"),
    VERIFY_AGE(
            Kind.GAUGE,
            "kmirrord_verify_age_seconds",
            "Since the last full comparison with the source began, of the partition led here where that is longest ago;"
                    + " absent while one of them never had one",
            "mirror"),
    PARTITION_LAG_RECORDS(
            Kind.GAUGE,
            "kmirrord_partition_lag_records",
            "Offsets that the source is ahead of this partition's copy, as last known; absent while not known",
            "mirror",
            "topic",
            "partition"),
    PARTITION_LAG_SECONDS(
            Kind.GAUGE,
            "kmirrord_partition_lag_seconds",
            "Time since this partition's copy last held all that the source had; absent while not known",
            "mirror",
            "topic",
            "partition"),
    PARTITION_VERIFIED_OFFSET(
            Kind.GAUGE,
            "kmirrord_partition_verified_offset",
            "Offset below which this partition's copy was compared with the source; absent before the first comparison",
            "mirror",
            "topic",
            "partition"),
    PARTITION_SERIES_LEFT_OUT(
            Kind.GAUGE,
            "kmirrord_partition_series_left_out",
            "Partitions led here that have no series of their own because there are more than the setting allows"),
    FETCHED_BYTES(
            Kind.COUNTER, "kmirrord_fetched_bytes_total", "Bytes of record batches that the source sent", "mirror"),
    APPENDED_BYTES(
            Kind.COUNTER,
            "kmirrord_appended_bytes_total",
            "Bytes of record batches that the bridge acknowledged",
            "mirror"),
    APPENDED_BATCHES(
            Kind.COUNTER, "kmirrord_appended_batches_total", "Record batches that the bridge acknowledged", "mirror"),
    APPEND_DURATION(
            Kind.TIMER,
            "kmirrord_append_duration_seconds",
            "From handing batches to the bridge to its acknowledgement",
            "mirror"),
    APPEND_DURATION_MAX(
            Kind.GAUGE,
            "kmirrord_append_duration_seconds_max",
            "The longest of the appends of the last minutes",
            "mirror"),
    VERIFIED_BYTES(
            Kind.COUNTER,
            "kmirrord_verified_bytes_total",
            "Bytes of record batches that were read from the source to compare copies with them",
            "mirror"),
    GAPS(
            Kind.COUNTER,
            "kmirrord_gaps_total",
            "Times that the source's retention overtook the copy of a partition",
            "mirror"),
    GAP_OFFSETS(
            Kind.COUNTER, "kmirrord_gap_offsets_total", "Offsets that the copies miss because of such gaps", "mirror"),
    FAILURES(
            Kind.COUNTER,
            "kmirrord_failures_total",
            "Times that a partition became FAILED, by reason",
            "mirror",
            "code"),
    FETCH_MEMORY_USED(
            Kind.GAUGE, "kmirrord_fetch_memory_used_bytes", "Fetched data in memory that is not appended yet"),
    FETCH_MEMORY_LIMIT(
            Kind.GAUGE, "kmirrord_fetch_memory_limit_bytes", "Bound of that, the setting fetch.memory.bytes"),
    CATCH_UP_LIMIT(
            Kind.GAUGE,
            "kmirrord_catch_up_limit_bytes_per_second",
            "What copies that are far behind may fetch beside the local broker's producers; 0: no limit, since there are"
                    + " none, or by the setting fetch.yields.to.clients"),
    LIMITED_PARTITIONS(
            Kind.GAUGE,
            "kmirrord_limited_partitions",
            "Partitions whose next fetch waits now, by what limits it: the setting of the mirror, that of the daemon, or"
                    + " clients of the local broker; absent where none waits",
            "mirror",
            "limit"),
    BRIDGE_CONNECTED(
            Kind.GAUGE, "kmirrord_bridge_connected", "1 while the socket of the local storage bridge answers, else 0"),
    BRIDGE_LINKED(
            Kind.GAUGE,
            "kmirrord_bridge_linked",
            "1 if the bridge found all that it needs in its broker, 0 if it refuses every operation or is not known"),
    STATE_TOPIC_HEALTHY(
            Kind.GAUGE,
            "kmirrord_state_topic_healthy",
            "1 while the state topic can be read and written by this daemon, else 0"),
    CERTIFICATE_EXPIRY(
            Kind.GAUGE,
            "kmirrord_certificate_expiry_timestamp_seconds",
            "When the certificate expires with which this daemon logs in, in seconds since 1970; used_for is destination,"
                    + " or source and the name of a profile",
            "used_for",
            "file"),
    STATE_RECORDS_SKIPPED(
            Kind.COUNTER,
            "kmirrord_state_topic_skipped_records_total",
            "Records of the state topic that could not be read, and were skipped"),
    SNAPSHOT_AGE(
            Kind.GAUGE,
            "kmirrord_snapshot_age_seconds",
            "Age of the state that the gauges here show; more than a few seconds: the daemon's queues do not move"),
    BUILD(Kind.INFO, "kmirrord_build_info", "Always 1; the label says what runs", "version");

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

    /** As Prometheus stores it, the unit and the suffix of counters included. */
    public String exposedName() {
        return exposedName;
    }

    /** A phrase without a full stop. */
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
