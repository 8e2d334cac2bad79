// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.MinInSync;
import io.kmirrord.model.view.RecordValue.ConfigSync;
import io.kmirrord.model.view.Shrink;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds the plan of one topic, key by key. Used once, by one thread; nothing else depends on it. */
final class ConfigPlanner {
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
    private static final String SEGMENT_BYTES = "segment.bytes";
    /** Kafka's default, which is larger than any batch. */
    private static final int LARGE_SEGMENT = 1 << 30;

    private final ConfigSituation now;
    private final ConfigSettings settings;
    private final Map<String, String> taken = new HashMap<>();
    private final Map<String, Shrink> shrinks = new HashMap<>();
    private final Map<String, String> set = new HashMap<>();
    private final Set<String> removed = new HashSet<>();
    private final List<String> setBack = new ArrayList<>();
    private final List<Skipped> skipped = new ArrayList<>();

    ConfigPlanner(ConfigSituation now) {
        this.now = now;
        this.settings = now.settings();
    }

    ConfigPlan plan() {
        if (now.source().isTrue(UNCLEAN_ELECTION)) {
            skipped.add(ConfigNotes.uncleanElection(now.topic(), now.supportsUncleanElection()));
        }
        Map<String, String> wanted = wanted();
        ConfigOrigins.Reversal reversal = reversal();
        if (reversal != null) {
            wanted.keySet().removeAll(reversal.sourceOwn().keySet());
            wanted.putAll(raisedToDefault(reversal));
            if (reversal.retainsMore() && settings.onShrink() != ConfigSettings.OnShrink.APPLY) {
                skipped.add(ConfigNotes.ownRetention(now.topic()));
            }
        }
        Set<String> keys = new TreeSet<>(wanted.keySet());
        keys.addAll(now.memory().set().keySet());
        if (needsLargeSegments(wanted.get(SEGMENT_BYTES))) {
            keys.remove(SEGMENT_BYTES);
            takeLargeSegments(wanted.get(SEGMENT_BYTES));
        }
        if (keys.remove(ConfigValues.CLEANUP)) {
            decide(ConfigValues.CLEANUP, wanted.get(ConfigValues.CLEANUP));
        }
        for (String key : ExpectedConfigs.LIMITS) {
            // The source's limits then follow as any shorter retention does: reported, and after the delay (I15).
            boolean restorable = keys.contains(key) || !now.here().own().containsKey(key);
            if (settings.takes(key)
                    && !settings.overrides().containsKey(key)
                    && (startsDeleting() || (restorable && awaitsCompaction()))) {
                keys.add(key);
                wanted.put(key, "-1");
            }
        }
        keys.forEach(key -> decide(key, wanted.get(key)));
        ConfigSync before = now.memory();
        MinInSync minInSync = minInSync();
        ConfigOrigins origins =
                new ConfigOrigins(before.origins().followsDefaults(), destinationOwn(), reversal, minInSync);
        boolean same =
                taken.equals(before.set()) && shrinks.equals(before.shrinks()) && origins.equals(before.origins());
        ConfigSync memory = same
                ? before
                : new ConfigSync(
                        before.revision() + 1,
                        taken,
                        shrinks,
                        before.remoteStorage(),
                        now.nowMs(),
                        origins,
                        before.drift());
        return new ConfigPlan(new ConfigChange(set, removed), memory, setBack, skipped);
    }

    /** Records the source's value for the next move, and removes the one that the last move has applied. */
    private MinInSync minInSync() {
        MinInSync next = MinInSyncRules.synced(
                now.memory().origins().minInSync(),
                now.source(),
                now.here(),
                settings.overrides().containsKey(MinInSyncRules.KEY));
        if (next.applied() > 0) {
            removed.add(MinInSyncRules.KEY);
        }
        return next;
    }

    /** A former source must stop compacting with the active cluster. Unlimited retention protects its history instead of the delay. */
    private boolean stopsCompacting() {
        return now.memory().origins().reversal() != null
                && settings.onShrink() == ConfigSettings.OnShrink.DELAY
                && ExpectedConfigs.LIMITS.stream()
                        .allMatch(key ->
                                settings.takes(key) && !settings.overrides().containsKey(key))
                && !now.source().isCompacted()
                && !now.here().isDeleting();
    }

    private boolean startsDeleting() {
        Shrink policy = shrinks.getOrDefault(
                ConfigValues.CLEANUP, now.memory().shrinks().get(ConfigValues.CLEANUP));
        return policy != null
                && policy.sinceMs() == ConfigAdoption.ALREADY_DUE
                && now.source().isDeleting()
                && !now.here().isDeleting();
    }

    /** While compaction waits on a former source, its retention would delete keys that the active cluster retains. */
    private boolean awaitsCompaction() {
        return now.memory().origins().reversal() != null
                && shrinks.containsKey(ConfigValues.CLEANUP)
                && !new ConfigChange(set, removed).concerns(ConfigValues.CLEANUP)
                && now.here().isDeleting()
                && !now.source().isDeleting();
    }

    /** Returns the source's defaults that have replaced a config of its own, and exceed this topic's value. */
    private Map<String, String> raisedToDefault(ConfigOrigins.Reversal reversal) {
        Map<String, String> raised = new HashMap<>(now.source().inherited());
        Set<String> before = Objects.requireNonNull(now.memory().origins().reversal())
                .sourceOwn()
                .keySet();
        raised.keySet()
                .removeIf(key -> !before.contains(key)
                        || reversal.sourceOwn().containsKey(key)
                        || now.source().own().containsKey(key)
                        || settings.overrides().containsKey(key)
                        || !ConfigAdoption.fallsShort(key, now.source(), now.here(), settings));
        return raised;
    }

    private Map<String, String> wanted() {
        Set<String> synced = now.memory().set().keySet();
        Set<String> local = new HashSet<>(now.here().own().keySet());
        local.removeAll(synced);
        Map<String, String> defaults = now.here().inherited();
        Map<String, String> configs = TimestampConfigs.withInherited(now.source(), defaults, local);
        // A former source keeps its own defaults (I16).
        ConfigOrigins origins = now.memory().origins();
        boolean follows = origins.followsDefaults() && origins.reversal() == null;
        configs.putAll(RetentionConfigs.inherited(
                now.source(), defaults, settings, key -> synced.contains(key) || (follows && !local.contains(key))));
        Map<String, String> wanted = settings.wanted(configs);
        if (settings.createsTiered() && !now.here().isTrue(ConfigSettings.REMOTE_STORAGE)) {
            // An existing topic may have been tiered before (hazards.md#truncation-of-uploaded-data).
            wanted.keySet().removeIf(ConfigSettings::isOfTiering);
        }
        return wanted;
    }

    /**
     * Returns the configs that a former source still keeps. A config in which both clusters differ stays each cluster's own, also when the
     * source changes it, unless this topic would then retain or accept less. One that had the same effect on both is synced again from its
     * next change.
     */
    private ConfigOrigins.@Nullable Reversal reversal() {
        ConfigOrigins.Reversal before = now.memory().origins().reversal();
        if (before == null) {
            return null;
        }
        Map<String, String> own = new HashMap<>(before.sourceOwn());
        own.entrySet().removeIf(config -> {
            String key = config.getKey();
            boolean changed =
                    !ConfigValues.same(config.getValue(), now.source().own().get(key));
            return settings.overrides().containsKey(key)
                    || (changed
                            && (ConfigValues.same(config.getValue(), now.here().effective(key))
                                    || ConfigAdoption.fallsShort(key, now.source(), now.here(), settings)));
        });
        return new ConfigOrigins.Reversal(own, before.retainsMore(), before.declared());
    }

    /** Configs that never follow a source are left out, because some of them change with every reassignment. */
    private Map<String, String> destinationOwn() {
        Map<String, String> own = new HashMap<>(now.here().own());
        own.putAll(set);
        own.keySet().removeAll(removed);
        own.entrySet()
                .removeIf(config -> (ConfigSettings.isNeverSynced(config.getKey())
                                && !config.getKey().equals(MinInSyncRules.KEY))
                        || ConfigValues.same(
                                config.getValue(), now.source().own().get(config.getKey())));
        return own;
    }

    /** @param target null if the key was synced from the source, which no longer has it */
    private void decide(String key, @Nullable String target) {
        String topic = now.topic();
        String here = now.here().own().get(key);
        String before = now.memory().set().get(key);
        if (target == null && !settings.takes(key)) {
            // Excluded since it was synced, so it is the destination's own from now on.
            return;
        }
        if (target != null && !now.here().knows(key)) {
            skipped.add(ConfigNotes.unsupported(topic, key, target));
            return;
        }
        if (ConfigValues.same(target, here)) {
            take(key, target);
            return;
        }
        RefusedValue refused = now.refused().get(key);
        if (refused != null && Objects.equals(refused.value(), target)) {
            skipped.add(ConfigNotes.invalid(topic, key, target, refused.text()));
            take(key, before);
            return;
        }
        // The source still has the synced value: it was changed on the destination, and the source's value is not a
        // recent mistake.
        boolean changedHere = before != null && ConfigValues.same(before, target);
        boolean requested = changedHere || settings.overrides().containsKey(key);
        if (!requested && waits(key, target)) {
            take(key, before);
            return;
        }
        if (target == null) {
            removed.add(key);
            take(key, before);
        } else {
            set.put(key, target);
            take(key, target);
        }
        if (changedHere) {
            setBack.add(key + " from " + (here == null ? "unset" : here) + " to " + target);
        }
    }

    /**
     * Returns whether the topic has batches from before its segment size was reduced on the source. A replication failure reveals this, and
     * it is remembered as long as the source has the same value.
     */
    private boolean needsLargeSegments(@Nullable String target) {
        Shrink known = now.memory().shrinks().get(SEGMENT_BYTES);
        return now.largeBatches() || (known != null && Objects.equals(known.value(), target));
    }

    private void takeLargeSegments(@Nullable String target) {
        String large = Integer.toString(LARGE_SEGMENT);
        remember(SEGMENT_BYTES, target);
        take(SEGMENT_BYTES, now.memory().set().get(SEGMENT_BYTES));
        if (!ConfigValues.same(large, now.here().effective(SEGMENT_BYTES))) {
            set.put(SEGMENT_BYTES, large);
        }
        skipped.add(ConfigNotes.largeBatches(now.topic(), SEGMENT_BYTES, target, large));
    }

    private void take(String key, @Nullable String value) {
        if (value != null) {
            taken.put(key, value);
        }
    }

    /** Returns whether a change would make the mirror topic retain less, and must not be made yet. */
    private boolean waits(String key, @Nullable String target) {
        String kept = now.here().effective(key);
        String left = target == null ? now.here().inherited().get(key) : target;
        if (!ConfigValues.shrinks(key, kept, left, now.here().effective(ConfigValues.CLEANUP))) {
            return false;
        }
        if (RaisedRetention.SUSPENDED.equals(kept)
                && ExpectedConfigs.LIMITS.contains(key)
                && !now.here().isDeleting()) {
            return false;
        }
        if (key.equals(ConfigValues.CLEANUP) && stopsCompacting()) {
            shrinks.put(key, new Shrink(target, ConfigAdoption.ALREADY_DUE));
            return false;
        }
        return switch (settings.onShrink()) {
            case APPLY -> false;
            case KEEP -> {
                shrinks.put(key, new Shrink(target, Shrink.KEPT));
                skipped.add(ConfigNotes.kept(now.topic(), key, target, kept));
                yield true;
            }
            case DELAY -> waitsLonger(key, target, kept);
        };
    }

    private boolean waitsLonger(String key, @Nullable String target, @Nullable String kept) {
        long dueMs = remember(key, target).sinceMs() + settings.shrinkDelayMs();
        if (now.nowMs() >= dueMs) {
            return false;
        }
        skipped.add(ConfigNotes.delayed(now.topic(), key, target, kept, dueMs));
        return true;
    }

    /**
     * Records a delayed change as long as the source has it and the mirror topic does not. Records that it deletes on the source are
     * retained on the destination.
     */
    private Shrink remember(String key, @Nullable String target) {
        Shrink shrink = now.memory().shrinks().get(key);
        if (shrink == null || shrink.sinceMs() == Shrink.KEPT || !Objects.equals(shrink.value(), target)) {
            shrink = new Shrink(target, now.nowMs());
        }
        // Also when it is due: until the change is confirmed, a failed attempt must not restart the delay.
        shrinks.put(key, shrink);
        return shrink;
    }
}
