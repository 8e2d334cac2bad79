// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import io.kmirrord.model.settings.ConfigSettings.OnShrink;
import io.kmirrord.model.settings.MirrorSettings.OnSourceDelete;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Settings.OnGap;
import io.kmirrord.statemachine.Settings.OnLongPause;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.RetryPolicy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Every setting of a mirror, in the order of the generated {@code docs/reference/settings.md}. */
public final class MirrorSetting {
    private static final int DAY_MS = 86_400_000;

    public static final SettingsTable TABLE = new SettingsTable();

    static final Setting<String> SOURCE_PROFILE = TABLE.optional(
            SourceSettings.PROFILE,
            "",
            Names::profile,
            "Name of the [source profile](sources.md) on the daemons' hosts. Set by `create --source NAME`");
    static final Setting<List<String>> SOURCE_BOOTSTRAP = TABLE.list()
            .optional(
                    SourceSettings.BOOTSTRAP,
                    List.of(),
                    SourceSettings::endpoints,
                    "Alternative to a profile: brokers of a plaintext source as comma-separated `host:port` or `[v6]:port` entries."
                            + " Set by `create --source HOST:PORT`; daemons reject it by default, see `sources.unlisted.allowed`");
    static final Setting<String> SOURCE_ADDRESS_MAP = TABLE.list()
            .optional(
                    "source.address.map",
                    "",
                    SourceSettings::addresses,
                    "Used with `source.bootstrap.servers` when the source brokers advertise addresses that the"
                            + " destination cannot reach, for example behind NAT or a tunnel: comma-separated"
                            + " `advertised:port=reachable:port` entries");
    static final Setting<String> TOPIC_PREFIX = TABLE.optional(
            TopicNames.PREFIX,
            "",
            TopicNames::prefix,
            "[Prefix](mirrors.md#topic-prefixes) of the topic names on the destination, such as `west.`. Topic patterns"
                    + " and `--topics` include it. Cannot be changed");
    static final Setting<String> SOURCE_TOPIC_PREFIX = TABLE.optional(
            TopicNames.SOURCE_PREFIX,
            "",
            TopicNames::prefix,
            "Prefix that is removed from the source's topic names; source topics without it are ignored. `failback`"
                    + " sets it to reverse `topic.prefix`. Cannot be changed");
    static final Setting<Long> SOURCE_METADATA_POLL = TABLE.number(
            "source.metadata.poll.ms", 1_000, 100, 60_000, "Interval between metadata requests to the source");
    static final Setting<Long> SOURCE_CONNECT_TIMEOUT = TABLE.number(
            "source.connect.timeout.ms", 10_000, 100, 300_000, "Timeout for connecting to a source broker");
    static final Setting<Long> SOURCE_REQUEST_TIMEOUT =
            TABLE.number("source.request.timeout.ms", 30_000, 1_000, 600_000, "Timeout for a request to the source");

    static final Setting<Long> FETCH_BYTES_PER_SECOND = TABLE.number(
            MirrorSettings.FETCH_BYTES_PER_SECOND,
            0,
            0,
            1L << 40,
            "Maximum fetch throughput of the mirror, per daemon; `0` means no [limit](performance.md#catch-ups)");
    static final Setting<Long> FETCH_INTERVAL = TABLE.number(
            MirrorSettings.FETCH_INTERVAL,
            100,
            0,
            1_000,
            "Interval between the [rounds](performance.md#replication-rounds) in which new records are replicated. It saves CPU time and adds"
                    + " to the RPO; `0` replicates immediately. Mirrors that were created before 0.5.0 default to `0`");

    static final Setting<Integer> REPLICATION_FACTOR = TABLE.integer(
            "replication.factor",
            -1,
            -1,
            Short.MAX_VALUE,
            "Replication factor of topics created on the destination; `-1` uses the destination's"
                    + " `default.replication.factor`. If it is not set, the mirror uses the source topic's"
                    + " if that is higher, up to the number of brokers");
    static final Setting<Set<Integer>> IGNORED_NODES = TABLE.list()
            .optional(
                    MirrorSettings.IGNORED_NODES,
                    Set.of(),
                    MirrorSettings::nodeIds,
                    "Comma-separated ids of destination nodes that do not delay starts, new topics and new partitions"
                            + " [while they are down](mirrors.md#nodes-and-daemons-that-are-down)");
    static final Setting<Long> MAX_CUT_RECORDS = TABLE.number(
            "max.cut.records",
            100_000,
            0,
            Long.MAX_VALUE,
            "Maximum number of records that a start truncates from a partition without `--confirm-cut`");
    static final Setting<Long> MAX_CUT_BYTES = TABLE.number(
            "max.cut.bytes",
            1L << 30,
            0,
            Long.MAX_VALUE,
            "Maximum number of bytes that a start truncates from a partition without `--confirm-cut`");
    static final Setting<CutLimits.SalvageScope> SALVAGE_SCOPE = TABLE.choice(
            MirrorSettings.SALVAGE_SCOPE,
            CutLimits.SalvageScope.ALL,
            "Records that are salvaged before a compacted partition is replicated from scratch: `all`, or only the `unreplicated` ones, which the source lacks");
    static final Setting<OnGap> ON_GAP = TABLE.choice(
            "on.gap",
            OnGap.CONTINUE,
            "Action when the source deleted records before they were replicated: `continue` after the gap,"
                    + " or `fail`");
    static final Setting<OnLongPause> ON_LONG_PAUSE = TABLE.choice(
            "on.long.pause",
            OnLongPause.FAIL,
            "Action when a compacted topic was not replicated for so long that tombstones may have been"
                    + " missed; see [Missed tombstones](sync.md#missed-tombstones)");
    static final Setting<OnSourceDelete> ON_SOURCE_DELETE = TABLE.choice(
            "on.source.delete",
            OnSourceDelete.KEEP,
            "Action when a topic is deleted on the source: `keep` it read-only, or `stop` it");
    static final Setting<Long> OFFSET_GAP = TABLE.optional(
            OffsetGaps.SETTING,
            0L,
            OffsetGaps::parse,
            "Offsets that `failover` and `stop` leave unused in each partition: 1000 to 2000000000, or 0 for none. Unless"
                    + " it is set, the size is derived from each topic's rate");
    static final Setting<Boolean> UNMARKED_STATE_LOGS = TABLE.flag(
            "unmarked.state.logs", true, "Whether a stop omits the mark in [state logs](applications.md#state-logs)");
    static final Setting<List<String>> UNMARKED_TOPICS = TABLE.list()
            .optional(
                    MarkSettings.TOPICS,
                    List.of(),
                    text -> patterns(text, "topic names"),
                    "Further topics whose stops omit the mark: names on either cluster and RE2 patterns, comma-separated");
    static final Setting<Boolean> SUPPORT_UNCLEAN_ELECTION = TABLE.flag(
            "mirror.support.unclean.leader.election",
            false,
            "Whether to truncate the destination to match a source that lost records in an unclean leader"
                    + " election or a restore");

    static final Setting<Long> RETRY_INITIAL_BACKOFF = TABLE.number(
            "retry.initial.backoff.ms",
            RetryPolicy.DEFAULT.initialMs(),
            1,
            3_600_000,
            "Initial delay before a FAILED partition is retried; doubles with each failure");
    static final Setting<Long> RETRY_MAX_BACKOFF = TABLE.number(
            "retry.max.backoff.ms",
            RetryPolicy.DEFAULT.maxMs(),
            1,
            DAY_MS,
            "Maximum delay between retries of a FAILED partition");
    static final Setting<Integer> RETRY_MAX_ATTEMPTS = TABLE.integer(
            "retry.max.attempts",
            RetryPolicy.DEFAULT.maxAttempts(),
            0,
            1_000_000,
            "Number of automatic retries, after which a FAILED partition waits for `mirrorctl recover`");

    static final Setting<List<String>> GROUPS_INCLUDE = TABLE.list()
            .text(
                    "groups.include",
                    ".*",
                    text -> patterns(text, "group ids"),
                    "[Consumer groups](sync.md#consumer-groups) whose offsets are synced: comma-separated group ids and"
                            + " RE2 patterns that match the whole id");
    static final Setting<List<String>> GROUPS_EXCLUDE = TABLE.list()
            .optional(
                    "groups.exclude",
                    List.of(),
                    text -> patterns(text, "group ids"),
                    "Consumer groups to exclude, in the same format; takes precedence over `groups.include`");
    static final Setting<Long> GROUPS_INTERVAL = TABLE.number(
            "groups.sync.interval.ms",
            10_000,
            100,
            DAY_MS,
            "Interval between group offset syncs. After a failover, consumers reprocess the records that"
                    + " they consumed since the last sync");

    static final Setting<Boolean> GROUPS_CONFIGS = TABLE.flag(
            "groups.configs.sync.enabled",
            true,
            "Whether [group configs](sync.md#consumer-groups) are synced and compared");
    static final Setting<Map<String, String>> TOPIC_CONFIG = TABLE.prefixed(
            "topic.config.", "Overrides the [topic config](sync.md#topic-configs) KEY on the destination");
    static final Setting<Set<String>> TOPIC_PROPERTIES_EXCLUDE = TABLE.list()
            .optional(
                    "topic.properties.exclude",
                    Set.of(),
                    ConfigSettings::keys,
                    "Additional topic configs that are not synced, comma-separated");
    static final Setting<ExcludedUsers> USERS_EXCLUDE = TABLE.list()
            .optional(
                    "users.exclude",
                    ExcludedUsers.NONE,
                    ExcludedUsers::parse,
                    "SCRAM users that the destination may lack, comma-separated, or `*` for all");
    static final Setting<Long> CONFIGS_INTERVAL =
            TABLE.number("configs.sync.interval.ms", 30_000, 100, DAY_MS, "Interval between topic config syncs");
    static final Setting<OnShrink> ON_SOURCE_SHRINK = TABLE.choice(
            "on.source.shrink",
            OnShrink.DELAY,
            "Action when the source reduces its retention or [deletes many records](sync.md#delayed-deletions): `delay`"
                    + " the change, `apply` it immediately, or `keep` the records");
    static final Setting<Long> SOURCE_SHRINK_DELAY = TABLE.number(
            "source.shrink.delay.ms",
            DAY_MS,
            0,
            365L * DAY_MS,
            "How long such a change must persist on the source before `on.source.shrink=delay` applies it");

    static final Setting<Boolean> ACLS_ENABLED =
            TABLE.flag("acls.sync.enabled", false, "Whether [ACLs](sync.md#acls) are synced");
    static final Setting<List<AclRule>> ACLS_INCLUDE = TABLE.list()
            .optional(
                    "acls.include",
                    List.of(),
                    AclRule::list,
                    "ACLs to sync; by default, those of the mirror topics and their [applications](sync.md#acls)");
    static final Setting<List<AclRule>> ACLS_EXCLUDE =
            TABLE.list().optional("acls.exclude", List.of(), AclRule::list, "ACLs to exclude from `acls.include`");
    static final Setting<AclSettings.Writes> ACLS_WRITE_SCOPE = TABLE.choice(
            AclSettings.WRITE_SCOPE,
            AclSettings.Writes.ALL,
            "[Write permissions](sync.md#rules) that are synced: `all` that are selected, or only those that cover no other topics than `mirrored` ones");
    static final Setting<Boolean> ACLS_WIDER_ACCESS = TABLE.flag(
            AclSettings.WIDER_ACCESS,
            false,
            "Whether topics are mirrored although principals can [read them on the destination](sync.md#restrictions) whom the"
                    + " source denies. Set by `start --accept WIDER_ACCESS`");
    static final Setting<Long> ACLS_INTERVAL =
            TABLE.number("acls.sync.interval.ms", 60_000, 100, DAY_MS, "Interval between ACL syncs");

    static final Setting<Long> VERIFY_INTERVAL = TABLE.text(
            "verify.interval",
            "never",
            VerifySettings::interval,
            "Maximum age of a partition's last [verification](health.md#comparing-the-clusters) before the next one starts"
                    + " automatically, such as `7d`");
    static final Setting<Long> VERIFY_BYTES_PER_SECOND = TABLE.number(
            "verify.bytes.per.second",
            VerifySettings.NEVER.bytesPerSecond(),
            1_000,
            1L << 40,
            "Maximum throughput at which each daemon reads from the source for verification");

    static final Setting<Optional<Boolean>> CONSISTENT = TABLE.optionalFlag(
            MirrorSettings.CONSISTENT,
            "Whether the mirror records the source's transactions for a [consistent failover](consistent-failover.md). If unset, it"
                    + " starts to at the first transactional batch or ordered topic. `false` accepts torn transactions");
    static final Setting<Long> CONSISTENT_WINDOW = TABLE.number(
            "consistent.failover.window.ms",
            60_000,
            2_000,
            600_000,
            "How far a consistent failover goes back without --confirm-loss. Compaction and deletions on the destination are"
                    + " delayed by at least this time");
    static final Setting<OrderSetting> CONSISTENT_ORDER = TABLE.list()
            .optional(
                    OrderSetting.KEY,
                    OrderSetting.NONE,
                    OrderSetting::parse,
                    "[Stages of topics](consistent-failover.md#order-schemas-data-and-offsets) that a consistent failover keeps in order, such as"
                            + " `_schemas>orders,db[.].*>connect-offsets`. `>` separates stages, `,` destination topic names and RE2 patterns, and `;`"
                            + " independent orders. A topic belongs to the stage that names it, otherwise to the first matching pattern; `.*`"
                            + " takes only the remaining topics. A transaction belongs to the earliest stage that it writes to. If unset, it is derived from the names of schema and Connect topics");

    static final Setting<List<String>> CHECK_DISMISSED = TABLE.list()
            .optional(
                    Precaution.DISMISSED,
                    List.of(),
                    Precaution::parse,
                    "Items of the [readiness report](health.md#dismiss-an-item) whose risk you accept, comma-separated, such as `quotas,switchover,broker-settings:super.users`");

    private MirrorSetting() {}

    private static List<String> patterns(String text, String names) {
        List<String> parts =
                Arrays.stream(text.split(",", -1)).map(String::trim).toList();
        if (parts.contains("")) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: " + names + " and RE2 patterns, comma-separated, none of them empty");
        }
        return parts;
    }
}
