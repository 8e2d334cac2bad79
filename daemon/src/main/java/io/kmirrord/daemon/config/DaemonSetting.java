// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.model.settings.Setting;
import io.kmirrord.model.settings.SettingsTable;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.StateTopicConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Every setting of a daemon, in the order of the generated {@code docs/reference/settings.md}. */
public final class DaemonSetting {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final long TIB = 1L << 40;

    public static final SettingsTable TABLE = new SettingsTable();

    static final Setting<List<String>> BOOTSTRAP_SERVERS = TABLE.required(
            "bootstrap.servers",
            List.of("unset:1"),
            SourceSettings::endpoints,
            "Brokers of the destination cluster as comma-separated `host:port` or `[v6]:port` entries");
    static final Setting<Path> BRIDGE_SOCKET = TABLE.required(
            "bridge.socket",
            Path.of("/"),
            DaemonSetting::absolute,
            "Absolute path of the storage bridge socket on this host");
    static final Setting<Map<String, String>> KAFKA = TABLE.prefixed(
            "kafka.",
            "Property KEY of the Kafka clients that connect to the destination, such as"
                    + " `kafka.security.protocol`. See [security.md](security.md)."
                    + " Credentials are reloaded without a restart");

    static final Setting<Long> FETCH_MEMORY = TABLE.number(
            "fetch.memory.bytes", 192 * MIB, 4 * MIB, TIB, "Maximum memory for fetched data, across all partitions");
    static final Setting<Integer> FETCH_MAX = TABLE.integer(
            "fetch.max.bytes",
            10 * MIB,
            MIB,
            1 << 30,
            "Maximum size of a fetch response; at most a quarter of `fetch.memory.bytes`");
    /** At most 16 MiB, so that an append fits a frame of the bridge. */
    static final Setting<Integer> FETCH_PARTITION_MAX = TABLE.integer(
            "fetch.partition.max.bytes", MIB, KIB, 16 * MIB, "Maximum data per partition in a fetch response");

    static final Setting<Integer> FETCH_MAX_WAIT = TABLE.integer(
            "fetch.max.wait.ms",
            500,
            0,
            30_000,
            "Maximum time that the source waits for data before it responds to a fetch request");

    static final Setting<Long> FETCH_BYTES_PER_SECOND = TABLE.number(
            "fetch.bytes.per.second",
            0,
            0,
            TIB,
            "Maximum fetch throughput of the daemon, across all mirrors; `0` means no limit. Reloaded when"
                    + " the file changes; see [Catch-ups](performance.md#catch-ups)");
    static final Setting<Boolean> FETCH_YIELDS = TABLE.flag(
            "fetch.yields.to.clients",
            true,
            "Whether to throttle partitions with a large replication lag while they slow down the local"
                    + " broker's producers. Reloaded when the file changes");

    static final Setting<Integer> APPEND_IN_FLIGHT = TABLE.integer(
            "append.in.flight", 4, 1, 64, "Maximum number of in-flight appends per partition; order is preserved");
    static final Setting<Long> APPEND_UNREPLICATED_MAX = TABLE.number(
            "append.unreplicated.max.bytes",
            64 * MIB,
            MIB,
            TIB,
            "Maximum data that a partition appends beyond its high watermark");
    static final Setting<Long> APPEND_UNPACKED_MAX = TABLE.number(
            "append.unpacked.max.bytes",
            256 * MIB,
            0,
            TIB,
            "Maximum memory that a broker may need to read one batch of a compacted topic. A batch that"
                    + " needs more could stop the log cleaner, so its partition fails with UNSAFE_BATCH; `0`"
                    + " disables the check");

    static final Setting<Integer> SHARDS =
            TABLE.integer("shards", 2, 1, 64, "Number of threads that run the partition state machines");
    static final Setting<Integer> NETWORK_THREADS =
            TABLE.integer("network.threads", 2, 1, 64, "Number of network threads for connections to sources");
    static final Setting<Long> RETRY_BACKOFF_MIN = TABLE.number(
            "retry.backoff.min.ms",
            100,
            10,
            60_000,
            "Initial delay before a failed operation is retried; doubles with each failure");
    static final Setting<Long> RETRY_BACKOFF_MAX =
            TABLE.number("retry.backoff.max.ms", 10_000, 10, 600_000, "Maximum delay between retries");

    static final Setting<String> STATE_TOPIC = TABLE.text(
            "state.topic",
            StateTopicConfig.DEFAULT_STATE_TOPIC,
            text -> text,
            "Topic that stores the desired states and the state of every partition");
    static final Setting<String> PROGRESS_TOPIC = TABLE.text(
            "progress.topic",
            StateTopicConfig.DEFAULT_PROGRESS_TOPIC,
            text -> text,
            "Topic that stores the replication progress that `describe` shows");
    static final Setting<Path> DATA_DIR = TABLE.text(
            "data.dir",
            "/var/lib/kmirrord",
            DaemonSetting::absolute,
            "Directory for persistent files; under systemd, the state directory of the unit,"
                    + " `/var/lib/kmirrord/NAME`");
    static final Setting<Path> SALVAGE_DIR = TABLE.optional(
            "salvage.dir",
            Path.of("salvage"),
            DaemonSetting::absolute,
            "Directory where records are saved before a truncation removes them; defaults to `salvage` in"
                    + " `data.dir`. Must not be inside a log directory of the broker. See [salvage.md](salvage.md)");
    static final Setting<Path> SOURCES_DIR = TABLE.text(
            "sources.dir",
            "/etc/kmirrord/sources",
            DaemonSetting::absolute,
            "Directory of the source profiles; see [sources.md](sources.md)");
    static final Setting<Boolean> SOURCES_UNLISTED = TABLE.flag(
            "sources.unlisted.allowed",
            false,
            "Whether mirrors may specify a plaintext source by its addresses, without a profile; for evaluation."
                    + " Setting it to either value overrides the addresses that the host inherited in an upgrade");
    static final Setting<Boolean> CLOSE_AFTER_FAILOVER = TABLE.flag(
            "close.after.failover",
            true,
            "Whether this cluster [rejects writes](runbooks/failback.md#the-closed-source) to topics that a cluster in `sources.dir`"
                    + " has taken over with a failover. Set it to false on every host if that cluster's operators must not be able to close this one");

    static final Setting<Long> DISCOVERY_INTERVAL = TABLE.number(
            "discovery.interval.ms", 30_000, 100, 86_400_000, "Interval between checks for new topics on the source");
    /** At most the default: other daemons and mirrorctl report a daemon as dead after 15 s without a heartbeat. */
    static final Setting<Long> HEARTBEAT_INTERVAL = TABLE.number(
            "heartbeat.interval.ms",
            5_000,
            500,
            5_000,
            "Interval between heartbeats; after a daemon starts, `mirrorctl start` waits for two of them");

    static final Setting<Endpoint> HTTP_LISTEN = TABLE.text(
            "http.listen",
            "127.0.0.1:9464",
            Endpoint::parse,
            "Address of the metrics and health endpoints; see [Monitoring](health.md#monitoring)");
    static final Setting<Integer> PARTITION_SERIES_MAX = TABLE.integer(
            "metrics.partition.series.max",
            1_000,
            0,
            1_000_000,
            "Maximum number of partitions with their own metric series; the others appear only in the"
                    + " per-mirror metrics");
    static final Setting<Long> SUMMARY_INTERVAL =
            TABLE.number("summary.interval.ms", 10_000, 100, 3_600_000, "Interval between summary lines in the log");

    static final Setting<Long> CLEANUP_DELAY = TABLE.number(
            "cleanup.delay.ms",
            86_400_000,
            1_000,
            31_536_000_000L,
            "Time for which a record of the state topic must be obsolete before it is removed");
    static final Setting<Integer> HISTORY_MAX = TABLE.integer(
            "history.max.operations",
            1_000,
            10,
            1_000_000,
            "Number of each mirror's newest operations that are kept for `mirrorctl history`");

    private DaemonSetting() {}

    private static Path absolute(String text) {
        Path path = Path.of(text);
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("'" + text + "'; accepted: an absolute path");
        }
        return path;
    }
}
