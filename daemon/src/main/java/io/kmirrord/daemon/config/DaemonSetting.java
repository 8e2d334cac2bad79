// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statemachine.settings.Setting;
import io.kmirrord.statemachine.settings.SettingsTable;
import io.kmirrord.statemachine.settings.SourceSettings;
import io.kmirrord.statetopic.StateTopicConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Every setting of a daemon, in the order of the generated {@code docs/reference/daemon-settings.md}. */
public final class DaemonSetting {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final long TIB = 1L << 40;

    public static final SettingsTable TABLE = new SettingsTable();

    static final Setting<List<String>> BOOTSTRAP_SERVERS = TABLE.required(
            "bootstrap.servers",
            List.of("unset:1"),
            SourceSettings::endpoints,
            "brokers of the destination, `host:port`, comma-separated; `[v6]:port`");
    static final Setting<Path> BRIDGE_SOCKET = TABLE.required(
            "bridge.socket",
            Path.of("/"),
            DaemonSetting::absolute,
            "absolute path of the storage bridge's socket on this host");
    static final Setting<Map<String, String>> KAFKA = TABLE.prefixed(
            "kafka.",
            "property KEY of the Kafka clients towards the destination, such as `kafka.security.protocol`; see"
                    + " [security.md](security.md), which also lists the rights that the daemon's user needs");

    static final Setting<Long> FETCH_MEMORY = TABLE.number(
            "fetch.memory.bytes",
            192 * MIB,
            4 * MIB,
            TIB,
            "bound of all fetched data in memory, whatever the number of partitions");
    static final Setting<Integer> FETCH_MAX = TABLE.integer(
            "fetch.max.bytes", 10 * MIB, MIB, 1 << 30, "of one response; at most a quarter of the memory");
    /** At most 16 MiB, so that an append fits a frame of the bridge. */
    static final Setting<Integer> FETCH_PARTITION_MAX =
            TABLE.integer("fetch.partition.max.bytes", MIB, KIB, 16 * MIB, "of one partition in one response");

    static final Setting<Integer> FETCH_MAX_WAIT =
            TABLE.integer("fetch.max.wait.ms", 500, 0, 30_000, "how long the source may hold a request without data");

    static final Setting<Long> FETCH_BYTES_PER_SECOND = TABLE.number(
            "fetch.bytes.per.second",
            0,
            0,
            TIB,
            "what the daemon fetches for all of its mirrors at most; `0`: no limit. Read again when the file changes, see"
                    + " [Limits](daemon.md#limits)");
    static final Setting<Boolean> FETCH_YIELDS = TABLE.flag(
            "fetch.yields.to.clients",
            true,
            "copies that are far behind slow down while they slow the local broker's producers. Read again, too");

    static final Setting<Integer> APPEND_IN_FLIGHT =
            TABLE.integer("append.in.flight", 4, 1, 64, "appends of one partition under way at once, kept in order");
    static final Setting<Long> APPEND_UNREPLICATED_MAX = TABLE.number(
            "append.unreplicated.max.bytes",
            64 * MIB,
            MIB,
            TIB,
            "how far a partition may run ahead of its high watermark");
    static final Setting<Long> APPEND_UNPACKED_MAX = TABLE.number(
            "append.unpacked.max.bytes",
            256 * MIB,
            0,
            TIB,
            "memory that a broker may need to read the records of one batch of a compacted topic; a batch that needs more"
                    + " would end its log cleaner, and its partition is FAILED by UNSAFE_BATCH; `0`: not checked");

    static final Setting<Integer> SHARDS = TABLE.integer("shards", 2, 1, 64, "threads that decide for partitions");
    static final Setting<Integer> NETWORK_THREADS =
            TABLE.integer("network.threads", 2, 1, 64, "event loops towards the source");
    static final Setting<Long> RETRY_BACKOFF_MIN = TABLE.number(
            "retry.backoff.min.ms",
            100,
            10,
            60_000,
            "first delay before something is tried again; doubles with each failure");
    static final Setting<Long> RETRY_BACKOFF_MAX =
            TABLE.number("retry.backoff.max.ms", 10_000, 10, 600_000, "the longest such delay");

    static final Setting<String> STATE_TOPIC = TABLE.text(
            "state.topic",
            StateTopicConfig.DEFAULT_STATE_TOPIC,
            text -> text,
            "topic that holds the desired states and the state of every partition");
    static final Setting<String> PROGRESS_TOPIC = TABLE.text(
            "progress.topic",
            StateTopicConfig.DEFAULT_PROGRESS_TOPIC,
            text -> text,
            "topic that holds figures for `describe`");
    static final Setting<Path> DATA_DIR = TABLE.text(
            "data.dir",
            "/var/lib/kmirrord",
            DaemonSetting::absolute,
            "files that must last; under systemd the state directory of the unit, `/var/lib/kmirrord/NAME`");
    static final Setting<Path> SALVAGE_DIR = TABLE.optional(
            "salvage.dir",
            Path.of("salvage"),
            DaemonSetting::absolute,
            "what a cut removes is saved here first; `salvage` in `data.dir` if not set; never below a log directory of"
                    + " the broker, which a salvage refuses; see [salvage.md](salvage.md)");
    static final Setting<Path> SOURCES_DIR = TABLE.text(
            "sources.dir",
            "/etc/kmirrord/sources",
            DaemonSetting::absolute,
            "folder of the source profiles, see [sources.md](sources.md)");
    static final Setting<Boolean> SOURCES_UNLISTED = TABLE.flag(
            "sources.unlisted.allowed",
            false,
            "mirrors may name sources by their addresses alone, in plain text; for trials");

    static final Setting<Long> DISCOVERY_INTERVAL = TABLE.number(
            "discovery.interval.ms", 30_000, 100, 86_400_000, "between two checks for new topics at the source");
    /** At most the default: other daemons and mirrorctl report a daemon as dead after 15 s without a heartbeat. */
    static final Setting<Long> HEARTBEAT_INTERVAL = TABLE.number(
            "heartbeat.interval.ms",
            5_000,
            500,
            5_000,
            "interval between heartbeats; after a daemon starts, `mirrorctl start` waits for two of them");

    static final Setting<Endpoint> HTTP_LISTEN = TABLE.text(
            "http.listen", "127.0.0.1:9464", Endpoint::parse, "metrics and health, see [metrics.md](metrics.md)");
    static final Setting<Integer> PARTITION_SERIES_MAX = TABLE.integer(
            "metrics.partition.series.max",
            1_000,
            0,
            1_000_000,
            "partitions with series of their own; the rest is in the sums only");
    static final Setting<Long> SUMMARY_INTERVAL =
            TABLE.number("summary.interval.ms", 10_000, 100, 3_600_000, "between summary lines in the log");

    private DaemonSetting() {}

    private static Path absolute(String text) {
        Path path = Path.of(text);
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("'" + text + "'; accepted: an absolute path");
        }
        return path;
    }
}
