// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import io.kmirrord.model.settings.Precaution;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Classifies every broker config and feature of the supported Kafka versions. A key that is not classified counts as compared if a source
 * sets it, and fails {@code BrokerKeysTest} if a supported version defines it. Pure.
 */
public final class BrokerKeys {
    /** The reason why a difference between the clusters does not go unnoticed. */
    public enum Kind {
        /** No client fails because of its value, or it describes the site, as addresses and key stores do. */
        INVISIBLE,
        /** The config sync sets the source's value on each mirror topic that needs it. */
        SYNCED,
        COMPARED
    }

    private static final Set<String> SYNCED = Set.of(
            "log.cleaner.delete.retention.ms",
            "log.cleaner.min.compaction.lag.ms",
            "log.cleanup.policy",
            "log.message.timestamp.after.max.ms",
            "log.message.timestamp.before.max.ms",
            "log.message.timestamp.difference.max.ms",
            "log.message.timestamp.type",
            "log.retention.bytes",
            "log.retention.hours",
            "log.retention.minutes",
            "log.retention.ms",
            "min.insync.replicas");

    /** Compared by other items of the readiness report. Those of topic defaults also respect each topic's own value. */
    private static final Map<String, Precaution> OF_OTHER_ITEMS = Map.of(
            "authorizer.class.name", Precaution.ACLS,
            "auto.create.topics.enable", Precaution.AUTO_CREATE,
            "log.segment.bytes", Precaution.HEALTH,
            "message.max.bytes", Precaution.HEALTH);

    /** Enables share groups without the feature, in Kafka 4.1 and 4.2. */
    static final String SHARE_ENABLE = "group.share.enable";

    private static final Set<String> COMPARED = Stream.of(
                    ComparedKeys.ALL.stream().map(ComparedKey::name),
                    OF_OTHER_ITEMS.keySet().stream(),
                    Stream.of(Endpoint.LISTENERS, Endpoint.PROTOCOLS, ComparedKeys.PROTOCOLS.name(), SHARE_ENABLE))
            .flatMap(keys -> keys)
            .collect(Collectors.toUnmodifiableSet());

    /** The highest level of each feature that no client depends on. Clients negotiate the transaction protocol. */
    private static final Map<String, Integer> INVISIBLE_FEATURES = Map.of(
            "eligible.leader.replicas.version", 1,
            "kraft.version", 1,
            "metadata.version", Integer.MAX_VALUE,
            "transaction.version", 2);

    private BrokerKeys() {}

    /** Returns the kind of a config without a listener prefix; empty if it is not classified. */
    public static Optional<Kind> ofConfig(String key) {
        if (COMPARED.contains(key)) {
            return Optional.of(Kind.COMPARED);
        }
        if (SYNCED.contains(key)) {
            return Optional.of(Kind.SYNCED);
        }
        return InvisibleKeys.contains(key) ? Optional.of(Kind.INVISIBLE) : Optional.empty();
    }

    /** Returns the maximum that a config must not exceed, or else the broker does not start; empty if it has none. */
    public static Optional<String> boundOf(String key) {
        String bound = key.equals("group.share.max.size")
                ? "group.share.max.share.sessions"
                : key.replaceFirst("^(group[.][a-z]+[.])(num[.])?", "$1max.");
        return Optional.of(bound).filter(other -> !other.equals(key) && COMPARED.contains(other));
    }

    /** Returns whether a config is compared, and is neither a security setting nor the name of a class. */
    public static boolean isTunable(String key) {
        return !ComparedKeys.namesClasses(key)
                && Stream.concat(ComparedKeys.ALL.stream(), Stream.of(ComparedKeys.PROTOCOLS))
                        .anyMatch(one -> one.name().equals(key) && one.protection() != ComparedKey.Protection.SECURITY);
    }

    /** Returns the kind of a feature's level, from 1; empty if it is not classified. */
    public static Optional<Kind> ofFeature(String name, int level) {
        if (Stream.of(GroupFeature.values()).anyMatch(one -> one.feature().equals(name) && one.level() == level)) {
            return Optional.of(Kind.COMPARED);
        }
        return level <= INVISIBLE_FEATURES.getOrDefault(name, 0) ? Optional.of(Kind.INVISIBLE) : Optional.empty();
    }
}
