// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.settings;

import io.kmirrord.statemachine.Settings.OnGap;
import io.kmirrord.statemachine.Settings.OnLongPause;
import io.kmirrord.statemachine.decision.RetryPolicy;
import io.kmirrord.statemachine.settings.ConfigSettings.OnShrink;
import io.kmirrord.statemachine.settings.MirrorSettings.OnSourceDelete;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Every setting of a mirror, in the order of the generated {@code docs/reference/mirror-settings.md}. */
public final class MirrorSetting {
    private static final int DAY_MS = 86_400_000;

    public static final SettingsTable TABLE = new SettingsTable();

    static final Setting<String> SOURCE_PROFILE = TABLE.optional(
            SourceSettings.PROFILE,
            "",
            Names::profile,
            "name of the [source profile](sources.md) on the daemons' hosts. `create --source NAME` sets it");
    static final Setting<List<String>> SOURCE_BOOTSTRAP = TABLE.optional(
            SourceSettings.BOOTSTRAP,
            List.of(),
            SourceSettings::endpoints,
            "instead of a profile: brokers of a source in plain text, `host:port`, comma-separated; `[v6]:port`."
                    + " `create --source HOST:PORT` sets it; the daemons refuse it unless `sources.unlisted.allowed`");
    static final Setting<String> SOURCE_ADDRESS_MAP = TABLE.optional(
            "source.address.map",
            "",
            SourceSettings::addresses,
            "with `source.bootstrap.servers`: for a source whose brokers advertise addresses that cannot be reached from"
                    + " here, as behind NAT or a tunnel: `advertised:port=reachable:port`, comma-separated");
    static final Setting<Long> SOURCE_METADATA_POLL =
            TABLE.number("source.metadata.poll.ms", 1_000, 100, 60_000, "between two requests for topics and leaders");
    static final Setting<Long> SOURCE_CONNECT_TIMEOUT = TABLE.number(
            "source.connect.timeout.ms", 10_000, 100, 300_000, "for a connection to a broker of the source");
    static final Setting<Long> SOURCE_REQUEST_TIMEOUT =
            TABLE.number("source.request.timeout.ms", 30_000, 1_000, 600_000, "for an answer of the source");

    static final Setting<Long> FETCH_BYTES_PER_SECOND = TABLE.number(
            MirrorSettings.FETCH_BYTES_PER_SECOND,
            0,
            0,
            1L << 40,
            "what each daemon fetches for the mirror at most; `0`: no [limit](daemon.md#limits)");

    static final Setting<Integer> REPLICATION_FACTOR = TABLE.integer(
            "replication.factor",
            -1,
            -1,
            Short.MAX_VALUE,
            "of topics that are made here; `-1`: the destination's `default.replication.factor`, which is 1 unless its"
                    + " brokers set it");
    static final Setting<Long> MAX_CUT_RECORDS = TABLE.number(
            "max.cut.records",
            100_000,
            0,
            Long.MAX_VALUE,
            "a start that would remove more records of a partition waits for `--confirm-cut`");
    static final Setting<Long> MAX_CUT_BYTES =
            TABLE.number("max.cut.bytes", 1L << 30, 0, Long.MAX_VALUE, "the same in bytes");
    static final Setting<OnGap> ON_GAP = TABLE.choice(
            "on.gap",
            OnGap.CONTINUE,
            "when the source removed records before they were copied: `continue` behind the gap, or `fail`");
    static final Setting<OnLongPause> ON_LONG_PAUSE = TABLE.choice(
            "on.long.pause",
            OnLongPause.FAIL,
            "when a compacted topic was not read for so long that deletions may have been missed; see"
                    + " [Missed tombstones](retention.md#missed-tombstones)");
    static final Setting<OnSourceDelete> ON_SOURCE_DELETE = TABLE.choice(
            "on.source.delete",
            OnSourceDelete.KEEP,
            "when a topic was deleted at the source: `keep` it read-only, or `stop` it");
    static final Setting<Boolean> SUPPORT_UNCLEAN_ELECTION = TABLE.flag(
            "mirror.support.unclean.leader.election",
            false,
            "follow a source that lost records in an unclean election, by cutting them here too");

    static final Setting<Long> RETRY_INITIAL_BACKOFF = TABLE.number(
            "retry.initial.backoff.ms",
            RetryPolicy.DEFAULT.initialMs(),
            1,
            3_600_000,
            "until a FAILED partition is tried again; doubles with each failure");
    static final Setting<Long> RETRY_MAX_BACKOFF =
            TABLE.number("retry.max.backoff.ms", RetryPolicy.DEFAULT.maxMs(), 1, DAY_MS, "the longest such delay");
    static final Setting<Integer> RETRY_MAX_ATTEMPTS = TABLE.integer(
            "retry.max.attempts",
            RetryPolicy.DEFAULT.maxAttempts(),
            0,
            1_000_000,
            "then it waits for `mirrorctl recover`");

    static final Setting<List<String>> GROUPS_INCLUDE = TABLE.text(
            "groups.include",
            ".*",
            GroupSettings::list,
            "[consumer groups](consumer-groups.md) whose offsets are synced: ids and RE2 patterns of whole ids,"
                    + " comma-separated");
    static final Setting<List<String>> GROUPS_EXCLUDE =
            TABLE.optional("groups.exclude", List.of(), GroupSettings::list, "the same, stronger");
    static final Setting<Long> GROUPS_INTERVAL = TABLE.number(
            "groups.sync.interval.ms",
            10_000,
            100,
            DAY_MS,
            "interval of the group sync; after a failover groups read again at most what they read within it");

    static final Setting<Map<String, String>> TOPIC_CONFIG = TABLE.prefixed(
            "topic.config.", "value of the [topic config](topic-configs.md) KEY here, whatever the source has");
    static final Setting<Set<String>> TOPIC_PROPERTIES_EXCLUDE = TABLE.optional(
            "topic.properties.exclude",
            Set.of(),
            ConfigSettings::keys,
            "further keys of topic configs that are not taken over, comma-separated");
    static final Setting<Long> CONFIGS_INTERVAL =
            TABLE.number("configs.sync.interval.ms", 30_000, 100, DAY_MS, "interval of the config sync");
    static final Setting<OnShrink> ON_SOURCE_SHRINK = TABLE.choice(
            "on.source.shrink",
            OnShrink.DELAY,
            "what becomes of settings by which the source keeps less, and of"
                    + " [large deletions](retention.md) there: `delay`, `apply` at once, or `keep`:"
                    + " never");
    static final Setting<Long> SOURCE_SHRINK_DELAY =
            TABLE.number("source.shrink.delay.ms", DAY_MS, 0, 365L * DAY_MS, "how long the source must have held it");

    static final Setting<Boolean> ACLS_ENABLED =
            TABLE.flag("acls.sync.enabled", false, "whether [ACLs](acls.md) are followed");
    static final Setting<List<AclRule>> ACLS_INCLUDE =
            TABLE.optional("acls.include", List.of(), AclRule::list, "the scope; must be there if ACLs are followed");
    static final Setting<List<AclRule>> ACLS_EXCLUDE =
            TABLE.optional("acls.exclude", List.of(), AclRule::list, "what is left out of it");
    static final Setting<Long> ACLS_INTERVAL =
            TABLE.number("acls.sync.interval.ms", 60_000, 100, DAY_MS, "interval of the ACL sync");

    static final Setting<Long> VERIFY_INTERVAL = TABLE.text(
            "verify.interval",
            "never",
            VerifySettings::interval,
            "how old the last comparison of a partition with the source may be until"
                    + " [the next one](verify.md) begins by itself, such as `7d`");
    static final Setting<Long> VERIFY_BYTES_PER_SECOND = TABLE.number(
            "verify.bytes.per.second",
            VerifySettings.NEVER.bytesPerSecond(),
            1_000,
            1L << 40,
            "what each daemon reads from the source for it at most");

    private MirrorSetting() {}
}
