// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.Settings.OnGap;
import io.kmirrord.statemachine.Settings.OnLongPause;
import io.kmirrord.statemachine.decision.CutLimits;
import io.kmirrord.statemachine.decision.RetryPolicy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings of a mirror, as {@link MirrorSetting} lists them: keys without class names and without secrets
 * (hazards.md#untrusted-state-topic). Both the operator's tool and the daemons read them with {@link #parse}. Immutable.
 *
 * @param source where to read
 * @param fetchBytesPerSecond the maximum fetch rate of each daemon for the mirror; 0: no limit
 * @param fetchIntervalMs between rounds of fetches, with the default of new mirrors
 * @param replicationFactor of topics that are created; -1: the destination's default
 * @param retry of failures
 * @param onGap reaction to retention on the source that overtook the mirror
 * @param groups which consumer groups' offsets are synced, and how often
 * @param configs which topic configs are synced from the source, and how
 * @param acls which ACLs are synced from the source
 * @param onSourceDelete reaction to the deletion of a topic on the source
 * @param verify whether mirror partitions are compared with the source automatically, and how fast
 * @param ignoredNodes destination nodes that do not delay new topics while they are down
 * @param consistentWindowMs how far a consistent failover can go back; 0 unless {@code consistent.failover} is true
 * @param consistentOff whether that is false; if it is unset, the journal can switch itself on
 */
public record MirrorSettings(
        SourceSettings source,
        long fetchBytesPerSecond,
        long fetchIntervalMs,
        short replicationFactor,
        CutLimits limits,
        RetryPolicy retry,
        boolean supportUncleanElection,
        OnGap onGap,
        OnLongPause onLongPause,
        GroupSettings groups,
        ConfigSettings configs,
        AclSettings acls,
        OnSourceDelete onSourceDelete,
        VerifySettings verify,
        Set<Integer> ignoredNodes,
        long consistentWindowMs,
        boolean consistentOff,
        OrderSetting order,
        MarkSettings marks,
        ExcludedUsers excludedUsers) {
    public static final String CONSISTENT = "consistent.failover";
    public static final String IGNORED_NODES = "nodes.ignored";

    /** This setting and {@link #FETCH_INTERVAL} change without a restart of replication. */
    public static final String FETCH_BYTES_PER_SECOND = "fetch.bytes.per.second";

    public static final String FETCH_INTERVAL = "fetch.interval.ms";

    public static final String SALVAGE_SCOPE = "salvage.scope";

    /** Reactions to the deletion of a mirrored topic on the source. Data is never deleted. */
    public enum OnSourceDelete {
        /** Its partitions are FAILED, and read-only, until an operator stops or recovers the topic. */
        KEEP,
        /** The topic is stopped once all of its partitions are FAILED for that reason; clients may then write to it. */
        STOP
    }

    /**
     * Checks all values.
     *
     * @throws SettingsException with every problem: unknown keys, bad values with the accepted ones
     */
    public static MirrorSettings parse(Map<String, String> values) throws SettingsException {
        SettingsReader reader = new SettingsReader(values);
        values.forEach((key, value) -> {
            // a profile's name has a rule of its own
            if (!key.equals(SourceSettings.PROFILE) && !Printable.line(value).equals(value)) {
                reader.problem(key, key + " = '" + value + "'; accepted: characters that can be printed");
            }
        });
        MirrorSettings settings = new MirrorSettings(
                SourceSettings.from(reader),
                reader.get(MirrorSetting.FETCH_BYTES_PER_SECOND),
                reader.get(MirrorSetting.FETCH_INTERVAL),
                factor(reader),
                new CutLimits(
                        reader.get(MirrorSetting.MAX_CUT_RECORDS),
                        reader.get(MirrorSetting.MAX_CUT_BYTES),
                        reader.get(MirrorSetting.SALVAGE_SCOPE)),
                retry(reader),
                reader.get(MirrorSetting.SUPPORT_UNCLEAN_ELECTION),
                reader.get(MirrorSetting.ON_GAP),
                reader.get(MirrorSetting.ON_LONG_PAUSE),
                GroupSettings.from(reader),
                ConfigSettings.from(reader),
                AclSettings.from(reader),
                reader.get(MirrorSetting.ON_SOURCE_DELETE),
                VerifySettings.from(reader),
                reader.get(MirrorSetting.IGNORED_NODES),
                consistentWindowMs(reader),
                reader.get(MirrorSetting.CONSISTENT).equals(Optional.of(false)),
                reader.get(MirrorSetting.CONSISTENT_ORDER),
                new MarkSettings(
                        reader.get(MirrorSetting.UNMARKED_STATE_LOGS), reader.get(MirrorSetting.UNMARKED_TOPICS)),
                reader.get(MirrorSetting.USERS_EXCLUDE));
        // Only checked here: mirrorctl copies it into the desired state of a stop.
        reader.get(MirrorSetting.OFFSET_GAP);
        reader.get(MirrorSetting.CHECK_DISMISSED);
        if (settings.acls().enabled() && settings.topicNames().hasPrefix()) {
            reader.problem(
                    "acls.sync.enabled",
                    "acls.sync.enabled = 'true' cannot be combined with "
                            + settings.topicNames().text()
                            + ", because the source's ACLs would apply to other topics on the destination; remove"
                            + " acls.sync.enabled, and create the ACLs on the destination");
        }
        reader.throwProblems();
        return settings;
    }

    /** As {@link #parse}, for callers that ignore unusable settings, which are reported elsewhere. */
    public static Optional<MirrorSettings> usable(Map<String, String> values) {
        try {
            return Optional.of(parse(values));
        } catch (SettingsException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the settings that decisions about a topic use.
     *
     * @param compacted {@code cleanup.policy} of the topic contains {@code compact}
     */
    public Settings forTopic(boolean compacted) {
        return new Settings(
                limits,
                retry,
                supportUncleanElection,
                onGap,
                onLongPause,
                compacted,
                configs.shrinkWaitMs(),
                consistentWindowMs,
                configs.onShrink() == ConfigSettings.OnShrink.APPLY
                        ? Settings.History.FOLLOWED
                        : Settings.History.KEPT);
    }

    /** Returns the mapping between the source's topic names and those on the destination. */
    public TopicNames topicNames() {
        return source.topicNames();
    }

    static Set<Integer> nodeIds(String text) {
        Set<Integer> ids = new TreeSet<>();
        for (String id : text.split(",", -1)) {
            if (!id.strip().matches("[0-9]{1,10}") || Long.parseLong(id.strip()) > Integer.MAX_VALUE) {
                throw new IllegalArgumentException(
                        "'" + text + "'; accepted: comma-separated node ids, such as 3 or 3,101");
            }
            ids.add(Integer.valueOf(id.strip()));
        }
        return Set.copyOf(ids);
    }

    private static long consistentWindowMs(SettingsReader reader) {
        long windowMs = reader.get(MirrorSetting.CONSISTENT_WINDOW);
        return reader.get(MirrorSetting.CONSISTENT).orElse(false) ? windowMs : 0;
    }

    private static short factor(SettingsReader reader) {
        short factor = reader.get(MirrorSetting.REPLICATION_FACTOR).shortValue();
        if (factor == 0) {
            reader.problem(
                    "replication.factor",
                    "replication.factor = '0'; accepted: -1 (default of the destination), or 1 to 32767");
            return -1;
        }
        return factor;
    }

    private static RetryPolicy retry(SettingsReader reader) {
        long initial = reader.get(MirrorSetting.RETRY_INITIAL_BACKOFF);
        long max = reader.get(MirrorSetting.RETRY_MAX_BACKOFF);
        if (max < initial && reader.isSet(MirrorSetting.RETRY_MAX_BACKOFF.key())) {
            reader.problem(
                    "retry.max.backoff.ms",
                    "retry.max.backoff.ms = '" + max + "'; accepted: at least retry.initial.backoff.ms, " + initial);
        }
        return new RetryPolicy(
                initial,
                Math.max(initial, max),
                reader.get(MirrorSetting.RETRY_MAX_ATTEMPTS),
                RetryPolicy.DEFAULT.jitter());
    }
}
