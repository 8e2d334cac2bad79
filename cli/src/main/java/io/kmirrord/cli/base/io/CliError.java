// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.model.settings.Commands;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Command errors, each with a number that never changes. KM1xxx is usage, KM2xxx rejected, KM3xxx permission, KM4xxx unreachable, KM5xxx
 * timeout, and KM6xxx not caught up with the source. The category determines the exit code.
 */
public enum CliError {
    BAD_NAME(1001, "invalid mirror name: %s", "choose a name of 1 to 100 of the characters a-z A-Z 0-9 . _ -"),
    BAD_PATTERN(
            1002,
            "invalid pattern '%s': %s; accepted: topic names, and RE2 patterns that match the whole name",
            "retry with a valid pattern, quoted for the shell, such as 'orders.*'"),
    BAD_SETTINGS(
            1003,
            "invalid settings for mirror '%s':%s",
            "correct the listed settings and retry; docs/reference/settings.md has the accepted values"),
    SOURCE_MISSING(
            1004,
            "mirror '%s' has no source",
            "specify --source PROFILE, or --source HOST:PORT[,HOST:PORT] for a plaintext source"),
    BAD_DURATION(
            1005,
            "invalid duration '%s'; accepted: 1 to 999999 with unit ms, s, m, h or d",
            "retry with a number and a unit, such as 30s or 5m"),
    NO_BOOTSTRAP(
            1006,
            "no destination cluster is specified",
            "pass --cluster NAME or --bootstrap-server HOST:PORT[,HOST:PORT], or set MIRRORCTL_BOOTSTRAP_SERVER"),
    BAD_FILE(1007, "cannot use file %s: %s", "check the path and the contents of the file, then retry"),
    BAD_ASSIGNMENT(1008, "invalid setting '%s'; accepted: key=value", "retry with --set KEY=VALUE"),
    CONTRADICTION(1009, "%s and %s cannot be used together", "remove one of them and retry"),
    SETTING_NOT_SET(
            1010,
            "cannot unset '%s': it is not set for mirror '%s'; current settings: %s",
            "run `mirrorctl config {2:MIRROR}` to see the keys that can be unset"),
    BAD_CLIENT_CONFIG(1011, "invalid client configuration: %s", "correct the property in {--command-config}"),
    BAD_TOPIC_NAME(
            1012, "invalid name for the state or progress topic: %s", "correct --state-topic or --progress-topic"),
    NOTHING_TO_PRUNE(
            1013,
            "no salvages of mirror '%s' are selected for pruning",
            "pass --older-than DURATION, or IDs from `mirrorctl salvage list {1:MIRROR}`"),
    PATTERN_NOT_SET(
            1014,
            "cannot remove pattern '%s': it is not in the '%s' list of mirror '%s'; current patterns: %s",
            "spell the pattern exactly as `mirrorctl config {3:MIRROR}` shows it"),
    BAD_DEFINITIONS(
            1015,
            "invalid mirror definitions in %s; nothing was changed:%s",
            "correct the listed problems, then check the file with `mirrorctl apply --dry-run -f FILE`"),
    BAD_TIME(
            1016,
            "invalid time '%s'; accepted: a past time with a time zone, such as %s",
            "retry with a time in that format, or with earliest or latest"),
    UNKNOWN_CLUSTER(
            1017,
            "cluster '%s' is not defined in %s: %s",
            "add the line {1:NAME}.bootstrap.servers=HOST:PORT to that file"),
    NO_PEER(
            1018,
            "this command needs both clusters of mirror '%s' by name: %s",
            "pass --cluster NAME and --peer NAME; docs/operate/mirrors.md explains how to define them"),

    BAD_CLIENTS(1019, "cannot move the clients of %s: %s", "correct --move-listener or --move-principal, then retry"),
    BAD_RPO(1020, "cannot enforce an RPO limit of '%s'; accepted: 0, or whole seconds from 5s to 24h", "correct --max"),
    BAD_RELEASE(
            1024,
            "cannot release an RPO limit after '%s'; accepted: whole seconds from 10s to 24h",
            "correct --release-after"),
    BAD_OFFSET_GAP(
            1030,
            "invalid %s %s",
            "pass --offset-gap with more offsets than any partition can lag, such as 1000000000"),
    API_BAD_REQUEST(1040, "invalid request: %s", "correct it; GET /v1/openapi.json describes every route"),
    CANNOT_SERVE(1041, "cannot serve the admin API: %s", "see docs/operate/admin-api.md"),
    BAD_SETUP(1050, "setup cannot use %s; accepted: %s", "correct the option, then retry"),

    UNKNOWN_MIRROR(2001, "mirror '%s' does not exist%s", "run `mirrorctl list` to see the mirrors of this cluster"),
    MIRROR_EXISTS(
            2002,
            "mirror '%s' already exists, with source %s",
            "choose another name, or inspect the existing mirror with `mirrorctl describe {1:MIRROR}`"),
    TOPIC_IN_OTHER_MIRROR(
            2003,
            "topic '%s' already belongs to mirror '%s' (desired state %s), and a topic can have only one source",
            "to move the topic, run `mirrorctl stop {2:MIRROR} --topics {1:TOPIC} --accept TORN_TRANSACTIONS`, then retry"),
    MIRROR_NOT_EMPTY(
            2004,
            "cannot delete mirror '%s': it has topics that are not STOPPED: %s",
            "run `mirrorctl stop {1:MIRROR} --accept TORN_TRANSACTIONS` to make them writable as they are, then retry. If applications are to use them, promote them or fail over instead"),
    ALREADY_STARTED(
            2005,
            "mirror '%s' has already started these topics: %s",
            "remove them from --topics; run `mirrorctl resume {1:MIRROR}{topics}` for paused topics or `mirrorctl recover {1:MIRROR}{topics}` for failed ones"),
    RESERVED_TOPIC(
            2006, "topic '%s' is internal and cannot be mirrored", "remove it from the list of topics and retry"),
    NO_TOPIC_MATCHES(
            2007,
            "no topic in mirror '%s' matches %s; its topics are: %s",
            "correct --topics; `mirrorctl describe {1:MIRROR} --all` lists all topics"),
    NO_PATTERNS(
            2008,
            "cannot start mirror '%s': it has no topic patterns",
            "run `mirrorctl start {1:MIRROR} --topics PATTERN,...`"),
    TOPIC_STOPPED(
            2009,
            "topic '%s' of mirror '%s' is stopped",
            "after a failover or promotion, run `mirrorctl plan failback {2:MIRROR}{topics}`"),
    STATE_TOPIC_MISSING(
            2010,
            "the state topic is not set up: %s",
            "check {--bootstrap-server} and --state-topic; on a new destination, `mirrorctl create` creates the topic with the first mirror"),
    FOREIGN_FORMAT(
            2011,
            "the state topic is not in kmirrord's format: %s",
            "specify kmirrord's state topic with --state-topic"),
    WRONG_STATE_TOPIC(
            2012,
            "the state topic is misconfigured: %s",
            "restore the topic's configuration with kafka-configs.sh, then retry"),
    NATIVE_MIRRORING(
            2013,
            "the destination uses Kafka's native mirroring: %s",
            "use either native mirroring or kmirrord on a destination cluster, not both"),
    STATE_TOPIC_LOST(2014, "the state topic is lost: %s", "restore a backup with `mirrorctl state import FILE`"),
    REFUSED_BY_DAEMON(
            2015,
            "%s of mirror '%s' was rejected: %s%s",
            "resolve the reported cause and retry; `mirrorctl describe {2:MIRROR}` shows the mirror's state, and `mirrorctl check {2:MIRROR}` tests its source"),
    OVERTAKEN(
            2016,
            "mirror '%s' was changed concurrently by another command",
            "review the other change with `mirrorctl history {1:MIRROR}`, then retry"),
    IMPORT_REFUSED(
            2017,
            "cannot import the state: %s",
            "import an unmodified file from `mirrorctl state export` into an empty state topic; `mirrorctl state import --help` explains --force"),
    UNKNOWN_SALVAGE(2018, "mirror '%s' has no salvage '%s'", "run `mirrorctl salvage list {1:MIRROR}` to see the IDs"),
    SALVAGE_ELSEWHERE(
            2019,
            "salvage '%s' was not found on this host: it was saved on host %s (node %s) as %s",
            "run the same command on that host, as a user with read permission for the file"),
    SALVAGE_DAMAGED(2020, "salvage file %s is damaged: %s", "restore the file from a backup of this host"),
    EXPORT_EXISTS(2021, "cannot export: file %s already exists", "specify another directory with --to"),
    NOT_AGREED(
            2025,
            "%s of mirror '%s' was not confirmed, so nothing was changed: %s",
            "type the mirror's name at the prompt; in a script, pass --yes"),
    LOCAL_RECORDS(
            2026,
            "mirror '%s' was not started, and no topic was changed: %s%s",
            "to keep these records, leave the topics stopped; repeat the command with --dry-run to list them again"),
    ADDRESS_REJECTED(
            2027,
            "mirror '%s' cannot use the source address %s: the daemons on nodes %s require a source profile. Nothing was changed",
            "write the address as bootstrap.servers to /etc/kmirrord/sources/NAME.properties on the host of every node, then"
                    + " retry with the profile NAME as the source. For a trial, set sources.unlisted.allowed=true on every"
                    + " daemon and restart it"),
    NO_FAILBACK(
            2028,
            "cannot fail back mirror '%s', and nothing was changed: %s",
            "resolve the reported cause, then run `mirrorctl plan failback {1:MIRROR}{topics}` with the same clusters"),
    FAILBACK_UNCONFIRMED(
            2029,
            "the failback of mirror '%s' needs confirmation, and nothing was changed: it would %s%s",
            "if the applications use the cluster that took over, retry with the options that the message names"),

    NO_SWITCHOVER(
            2030,
            "cannot switch over mirror '%s', and nothing was changed: %s",
            "resolve the reported cause, then run `mirrorctl plan switchover {1:MIRROR}{topics}`"),
    SOURCE_WITHOUT_BRIDGE(
            2031,
            "cannot switch over mirror '%s', because its source cannot be fenced: %s",
            "start the daemons on the source; if they run, their /readyz names the cause, such as a missing permission on the state topic. If the source cannot run kmirrord, stop the source's clients yourself, then run `mirrorctl promote {1:MIRROR}{topics}`"),
    NO_ABORT(
            2032,
            "cannot abort the switchover of mirror '%s': %s",
            "run the switchover again with the same options to complete it; `mirrorctl describe {1:MIRROR}` shows its command line"),
    NO_DRILL(
            2033,
            "mirror '%s' has no drill of %s, and nothing was changed",
            "run `mirrorctl history {1:MIRROR}` to see how the topics were stopped. After a real failover, see docs/runbooks/failback.md"),
    FROM_SCRATCH(
            2034,
            "the %s of mirror '%s' must replicate topics from scratch, and nothing was changed: %s",
            "retry with --overwrite-local; these topics are incomplete on the standby until they have caught up"),
    NO_RECOVERY_POINT(
            2040,
            "cannot fail over mirror '%s' consistently, and nothing was changed%s: %s",
            "resolve the reason, then retry; a partition that lags can catch up only while the source is available. `mirrorctl plan failover {1:MIRROR}{topics} --consistent` shows which topics have a recovery point, and --exclude leaves out the others. `mirrorctl failover {1:MIRROR}{topics}{stop options} --accept TORN_TRANSACTIONS` opens the topics as they are"),
    FAILOVER_IN_PROGRESS(
            2041,
            "cannot run %s on mirror '%s': a consistent failover is in progress for %s",
            "run `mirrorctl failover {2:MIRROR} --topics TOPICS` with the topics of that failover to wait for it"),
    RPO_LIMITED(
            2050,
            "cannot %s mirror '%s': the source would reject writes to these topics, which have an RPO limit: %s",
            "select other topics, or run `mirrorctl rpo release {2:MIRROR}{topics}` for them first"),
    RPO_FAILED(
            2051,
            "%s of mirror '%s' failed, and %s: %s",
            "resolve the cause and run the command again; `mirrorctl list` shows the limits, and `mirrorctl rpo release {2:MIRROR}{topics}` removes them"),
    TOPIC_POLICY(
            2052,
            "the destination's create-topic policy rejects a topic that kmirrord needs: %s",
            "exempt the topic from the policy, or create it with kafka-topics.sh and the nearest values that the policy accepts, keeping its partition count and cleanup.policy; then retry"),
    UNSUPPORTED_RELEASE(
            2061,
            "these components are older than %s, the oldest release that works with this one: %s",
            "upgrade them to {1:VERSION} first, with that release's mirrorctl and upgrade notes. A failover is not rejected"),
    API_NOT_FOUND(
            2070,
            "there is no such %s",
            "check the method and the URL; only its requester and administrators can poll an operation"),
    API_KEY_REUSED(
            2071,
            "the Idempotency-Key was used for a different request (%s at %s), and nothing was changed",
            "send a new key with each new request"),
    STATE_QUOTA(
            2072,
            "mirror '%s' has exceeded its quota in the state topic, and nothing was changed: %s",
            "stop the client that repeats its requests, which `mirrorctl history {1:MIRROR}` or the admin API's log names, and retry later. The quota never rejects a failover"),
    UNKNOWN_SOURCE(
            2073,
            "--source '%s' does not identify one source cluster: %s",
            "pass a source as `mirrorctl list` shows it, or its cluster id, or name the mirrors instead"),
    SITE_NOT_AGREED(
            2074,
            "the failover of %s was not confirmed, so nothing was changed: %s",
            "type the requested word at the prompt; in a script, pass --yes"),
    SOURCE_RUNNING(
            2080,
            "mirror '%s' was not failed over, and nothing was changed: its source is running, and the leaders of all %s respond",
            "to move the applications without loss, run `mirrorctl switchover {1:MIRROR}{topics}`, or `mirrorctl promote {1:MIRROR}{topics}` if the source does not run kmirrord. To test a failover, add --drill. To fail over regardless, add --accept SOURCE_RUNNING; a source that runs kmirrord then rejects writes to these topics"),
    NOT_REOPENED(2081, "the topics of mirror '%s' were not reopened: %s", "run the same command again"),
    SETUP_REJECTED(2090, "cannot set up cluster %s: %s; nothing was written", "resolve the cause, then retry"),

    NOT_AUTHORIZED(
            3001,
            "not authorized: %s",
            "grant the permission to the principal in {--command-config}; docs/reference/permissions.md lists the ACLs for operators and viewers"),
    FILE_DENIED(3002, "permission denied for file %s", "change the file's permissions, or specify another file"),
    SOURCE_DENIED(
            3003,
            "the source of mirror '%s' denied access to the daemons: %s",
            "run `mirrorctl check {1:MIRROR}`, which tests the credentials of the source profile and prints any missing grant"),
    LOGIN_REFUSED(
            3004,
            "authentication with the destination failed: %s",
            "correct the username and password in sasl.jaas.config of {--command-config}"),

    API_UNAUTHENTICATED(
            3010, "not authenticated: %s", "send the password or token of a Kafka user in the Authorization header"),
    API_FORBIDDEN(
            3011,
            "not authorized: the request needs %s",
            "have an administrator run the printed command, which grants the permission; see docs/operate/admin-api.md"),
    API_THROTTLED(
            3012, "too many failed authentications from %s", "correct the credentials, and retry in a few seconds"),

    UNREACHABLE(
            4001,
            "the cluster is unreachable: %s",
            "check {--bootstrap-server}, the network and the brokers, then retry"),
    SOURCE_UNREACHABLE(
            4002,
            "the daemons cannot reach the source of mirror '%s': %s",
            "check the source's address, network and brokers; `mirrorctl check {1:MIRROR}` tests the connection from every daemon"),
    LEADERLESS(
            4003,
            "cannot read the state of mirror '%s': partition %s of topic %s has no leader",
            "start a broker with a replica of that partition; `kafka-topics.sh --describe --topic {3:TOPIC}` lists the replicas"),
    OFFSETS_UNKNOWN(
            4004,
            "cannot read the offsets of these partitions on cluster '%s', so nothing was changed: %s",
            "start the brokers of that cluster until every partition has a leader, then retry"),

    API_BUSY(4010, "the server is busy; it accepts %s", "repeat the same request shortly, or use mirrorctl"),

    OUT_OF_TIME(
            5001,
            "timed out: %s",
            "check the destination brokers; the change may still take effect, so run `mirrorctl describe` before you retry"),
    NO_ANSWER(
            5002,
            "no daemon responded to the %s request for mirror '%s' within %s: %s; the request is pending until %s",
            "check that the daemons are running with `mirrorctl describe {2:MIRROR}`; a daemon that starts before the request expires will execute it"),

    SWITCHOVER_INCOMPLETE(
            5003,
            "the switchover of mirror '%s' is incomplete, and its source may be read-only: %s",
            "check the daemons and brokers of both clusters, then run the same command again"),
    FAILOVER_UNFINISHED(
            5004,
            "the consistent failover of mirror '%s' is not complete, and %s: %s",
            "keep the applications stopped, and repeat the command to wait again; `mirrorctl describe {1:MIRROR}` shows the progress. `mirrorctl failover {1:MIRROR}{topics}{stop options} --accept TORN_TRANSACTIONS` opens the topics immediately, but abandons the guarantee"),
    NO_PREVIEW(
            5005,
            "the recovery point of mirror '%s' is unknown, and nothing was changed: %s",
            "check the daemons with `mirrorctl describe {1:MIRROR}`, then retry. `mirrorctl failover {1:MIRROR}{topics}{stop options} --accept TORN_TRANSACTIONS` needs no coordinator, but can tear transactions"),
    API_RESULT_UNKNOWN(
            5010,
            "the operation on mirror '%s' has no result: its server has stopped, or cannot write to the state topic",
            "check the mirror's state and history; to complete an interrupted operation, send the request with a new Idempotency-Key"),

    LAGGING(
            6001,
            "mirror '%s' was not promoted, and nothing was changed: %s",
            "stop the producers on the source, then retry the promote"),
    NOT_SWITCHED(
            6002,
            "mirror '%s' was not switched over, and its source accepts writes: %s",
            "resolve what is listed, or raise --timeout, then retry");

    private static final int PER_CATEGORY = 1000;

    /** In a remedy, {2:MIRROR} stands for the second value of the text; the reference table shows MIRROR. */
    private static final Pattern VALUE = Pattern.compile("\\{([1-9]):([A-Z]+)}");

    private final int number;
    private final String text;
    private final String remedy;

    CliError(int number, String text, String remedy) {
        this.number = number;
        this.text = text;
        this.remedy = remedy;
    }

    /** Returns the number as it is printed, such as KM2001. */
    public String number() {
        return "KM" + number;
    }

    public int exitCode() {
        return switch (number / PER_CATEGORY) {
            case 1 -> ExitCode.USAGE;
            case 2 -> ExitCode.REFUSED;
            case 3 -> ExitCode.PERMISSION;
            case 4 -> ExitCode.UNREACHABLE;
            case 5 -> ExitCode.TIMEOUT;
            default -> ExitCode.LAGGING;
        };
    }

    /** Returns the message template, with %s for each variable part. */
    public String text() {
        return text;
    }

    /** Returns the remedy for the operator. */
    public String remedy() {
        return CliException.withDefaults(VALUE.matcher(remedy).replaceAll("$2"));
    }

    /** Returns the remedy for a request whose options are unknown, with uppercase placeholders in their place. */
    public String remedyWithPlaceholders() {
        return CliException.withDefaults(VALUE.matcher(remedy)
                .replaceAll("$2")
                .replace(Commands.TOPICS, Commands.topics(Commands.SOME_TOPICS))
                .replace(CliException.STOP_OPTIONS, " OPTIONS"));
    }

    /** Returns the exception, with the values for the message template. */
    public CliException with(@Nullable Object... values) {
        String filled = VALUE.matcher(remedy)
                .replaceAll(value ->
                        Matcher.quoteReplacement(String.valueOf(values[Integer.parseInt(value.group(1)) - 1])));
        return withRemedy(filled, values);
    }

    /** Like {@link #with}, with a remedy for the specific case. */
    public CliException withRemedy(String fitting, @Nullable Object... values) {
        return new CliException(this, String.format(Locale.ROOT, text, values), fitting);
    }
}
