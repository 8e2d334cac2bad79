// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Skipped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reports about configs that are not synced. They stay the same as long as nothing changes, so that each is written once. Pure. */
final class ConfigNotes {
    private ConfigNotes() {}

    static Skipped delayed(String topic, String key, @Nullable String there, @Nullable String here, long dueMs) {
        return key(
                topic,
                key,
                SyncReason.SHRINK_DELAYED,
                lessKept(there, here) + "; will be applied at " + Instant.ofEpochMilli(dueMs)
                        + " unless the source reverts it; on.source.shrink=apply applies it immediately, and"
                        + " on.source.shrink=keep never does");
    }

    static Skipped kept(String topic, String key, @Nullable String there, @Nullable String here) {
        return key(topic, key, SyncReason.SHRINK_KEPT, lessKept(there, here) + "; on.source.shrink=keep");
    }

    static Skipped largeBatches(String topic, String key, @Nullable String there, String here) {
        return key(
                topic,
                key,
                SyncReason.LARGE_BATCHES,
                (there == null ? "is not set" : "is " + there) + " on the source, " + here
                        + " on the destination: the topic contains batches that need larger segments. No action is needed");
    }

    private static String lessKept(@Nullable String there, @Nullable String here) {
        String source = there == null ? "is no longer set on the source" : "is " + there + " on the source";
        return source + ", " + here + " on the destination: the change would retain less data";
    }

    static Skipped inherited(InheritedConfig config) {
        return new Skipped(
                "config",
                config.key(),
                SyncReason.INHERITED_LESS.name(),
                "defaults to " + config.there() + " on the source and " + config.here() + " on the destination: "
                        + config.consequence() + ". Topics that use the default: " + config.names() + "; "
                        + config.whatToDo());
    }

    static Skipped ownRetention(String topic) {
        return topic(
                topic,
                SyncReason.OWN_RETENTION,
                "retains more than on the source, so only its own retention deletes records on this former source; to"
                        + " delete everything that the source has deleted, set on.source.shrink=apply");
    }

    static Skipped unsupported(String topic, String key, String value) {
        return key(
                topic,
                key,
                SyncReason.UNSUPPORTED_KEY,
                "is " + value
                        + " on the source, but the destination's Kafka version does not support this config: add it to"
                        + " topic.properties.exclude, or upgrade the brokers");
    }

    static Skipped invalid(String topic, String key, @Nullable String value, String text) {
        return key(
                topic,
                key,
                SyncReason.INVALID_VALUE,
                (value == null ? "cannot be removed" : "cannot be set to " + value) + " on the destination: " + text
                        + "; set topic.config." + key
                        + " to a value that the destination accepts, or add the key to topic.properties.exclude");
    }

    static Skipped uncleanElection(String topic, boolean supported) {
        return topic(
                topic,
                SyncReason.SOURCE_UNCLEAN_ELECTION,
                "the source may elect a leader that lacks records (unclean.leader.election.enable=true), so"
                        + " records that were already replicated can be lost or replaced on the source. This config is"
                        + " not synced; "
                        + (supported
                                ? "with mirror.support.unclean.leader.election=true, the destination salvages and then truncates"
                                        + " such records"
                                : "such partitions become FAILED on the destination, and nothing is truncated. Set it to false"
                                        + " on the source, or set mirror.support.unclean.leader.election=true to truncate automatically"));
    }

    static Skipped elsewhere(String topic, String mirror) {
        return topic(
                topic,
                SyncReason.OTHER_MIRROR,
                "its configs are not synced by this mirror: the topic was later added to mirror '" + mirror
                        + "', which syncs them; stop the topic in one of the two mirrors");
    }

    static Skipped remoteStorage(String topic) {
        return topic(
                topic,
                SyncReason.REMOTE_STORAGE,
                "the topic has remote.storage.enable=true on the destination, and some storage bridge is too"
                        + " old for that: its partitions become FAILED. Upgrade all nodes, or stop the topic");
    }

    static Skipped notReadableThere(String topic, TopicNames names, ConfigRefusal refusal) {
        boolean denied = refusal.kind() == ConfigRefusal.Kind.DENIED;
        return topic(
                topic,
                denied ? SyncReason.SOURCE_UNAUTHORIZED : SyncReason.UNREADABLE,
                "its configs cannot be read on the source: " + refusal.text()
                        + (denied
                                ? "; "
                                        + Permission.DESCRIBE_TOPIC_CONFIGS
                                                .on(names.source(topic).orElse(topic))
                                                .advice(Role.MIRROR)
                                : ""));
    }

    static Skipped notReadable(String topic, ConfigRefusal refusal) {
        boolean denied = refusal.kind() == ConfigRefusal.Kind.DENIED;
        return topic(
                topic,
                denied ? SyncReason.DESTINATION_UNAUTHORIZED : SyncReason.UNREADABLE,
                "its configs cannot be read on the destination: " + refusal.text()
                        + (denied
                                ? "; "
                                        + Permission.DESCRIBE_TOPIC_CONFIGS
                                                .on(topic)
                                                .advice(Role.DAEMON)
                                : ""));
    }

    static Skipped notAlterable(String topic, String text) {
        return topic(
                topic,
                SyncReason.DESTINATION_UNAUTHORIZED,
                "its configs cannot be changed on the destination: " + text + "; "
                        + Permission.ALTER_TOPIC_CONFIGS.on(topic).advice(Role.DAEMON));
    }

    static Skipped notNow(String topic, String text) {
        return topic(topic, SyncReason.NO_LEADER, text);
    }

    private static Skipped key(String topic, String key, SyncReason reason, String text) {
        return new Skipped("config", topic + " " + key, reason.name(), text);
    }

    private static Skipped topic(String topic, SyncReason reason, String text) {
        return new Skipped("topic", topic, reason.name(), text);
    }
}
