// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names and features for which permissions are needed on one cluster. Immutable.
 *
 * @param topics names and RE2 patterns of the mirrored topics, as this cluster names them
 * @param groups ids and RE2 patterns of the synced groups
 */
public record Scope(
        String stateTopic, String progressTopic, List<String> topics, List<String> groups, Set<Feature> features) {
    /** Follows a topic's name in the name of its recovered topic. */
    public static final String RECOVERED = Names.RECOVERED;

    /** Precedes a mirror's name in the name of its journal topic. */
    public static final String JOURNAL = "__mirror_journal.";

    /** Precedes a mirror's name in the topic name whose ACLs stand for those of the mirror. */
    public static final String MIRROR_ACL = "__mirror_acl.";

    public Scope {
        topics = List.copyOf(topics);
        groups = List.copyOf(groups);
        features = Set.copyOf(features);
    }

    /** Returns the scope of daemons with the default names for their own topics. */
    public static Scope of(List<String> topics, List<String> groups, Set<Feature> features) {
        return new Scope("__mirror_state", "__mirror_progress", topics, groups, features);
    }

    /** Returns the resource that covers the transactional ids of the daemons that use a state topic. */
    public static Resource transactionsOf(String stateTopic) {
        return Resource.prefix(Resource.Type.TRANSACTIONAL_ID, "kmirrord-" + stateTopic + "-");
    }

    /** Returns whether the scope includes the permissions of a feature. */
    boolean has(Feature feature) {
        return features.contains(feature)
                || (feature == Feature.CONSISTENT_FAILOVER && features.contains(Feature.AUTOMATIC_JOURNAL));
    }

    /** Returns the narrowest ACL resources that cover a target; see {@link Coverage}. */
    public List<Resource> resources(Target target) {
        Resource.Type type = target.type();
        return switch (target) {
            case STATE_TOPIC -> List.of(Resource.literal(type, stateTopic));
            case PROGRESS_TOPIC -> List.of(Resource.literal(type, progressTopic));
            case OWN_TRANSACTIONS -> List.of(transactionsOf(stateTopic));
            case JOURNALS -> List.of(Resource.prefix(type, JOURNAL));
            case MIRROR_ACL -> List.of(Resource.prefix(type, MIRROR_ACL));
            case TOPICS -> covering(type, topics);
            case RECOVERED_TOPICS ->
                covering(type, topics).stream().map(Scope::recovered).toList();
            case GROUPS -> covering(type, groups);
            case ALL_TOPICS, ALL_GROUPS, ALL_TRANSACTIONS -> List.of(Resource.literal(type, Resource.WILDCARD));
            case OFFSETS_LOG -> List.of(Resource.literal(type, "__consumer_offsets"));
            case TRANSACTION_LOG -> List.of(Resource.literal(type, "__transaction_state"));
            case CLUSTER -> List.of(Resource.CLUSTER);
        };
    }

    /** Returns this scope with the names of the topics that its patterns do not cover. */
    Scope including(Collection<String> names) {
        Set<Resource> resources = Set.copyOf(resources(Target.TOPICS));
        List<Resource> wide = resources.stream().filter(Resource::isPattern).toList();
        Stream<String> others = names.stream().filter(name -> {
            Resource topic = Resource.literal(Resource.Type.TOPIC, name);
            return !resources.contains(topic) && wide.stream().noneMatch(resource -> resource.covers(topic));
        });
        return new Scope(
                stateTopic,
                progressTopic,
                Stream.concat(topics.stream(), others).toList(),
                groups,
                features);
    }

    /** Returns this scope without the patterns that name a recovered topic. */
    Scope withoutRecovered() {
        return new Scope(
                stateTopic,
                progressTopic,
                topics.stream().filter(pattern -> !pattern.endsWith(RECOVERED)).toList(),
                groups,
                features);
    }

    /** Returns whether one of the {@link #resources} of a target matches no more than the mirror's patterns. */
    boolean isExact(Target target, Resource resource) {
        List<String> patterns = switch (target) {
            case TOPICS, RECOVERED_TOPICS -> topics;
            case GROUPS -> groups;
            default -> List.of();
        };
        return patterns.isEmpty()
                || patterns.stream()
                        .map(pattern -> Coverage.of(target.type(), pattern))
                        .anyMatch(coverage ->
                                coverage.exact() && coverage.resources().contains(resource));
    }

    /** Returns this scope of a destination, without the topics that a mirror with a prefix cannot have. */
    public Scope onDestination(TopicNames names) {
        return new Scope(stateTopic, progressTopic, renamed(names, names.localPrefix()), groups, features);
    }

    /** Returns the scope on the source that corresponds to this scope of a destination. */
    public Scope onSource(TopicNames names, String sourceStateTopic, String sourceProgressTopic) {
        return new Scope(sourceStateTopic, sourceProgressTopic, renamed(names, names.sourcePrefix()), groups, features);
    }

    private List<String> renamed(TopicNames names, String prefix) {
        if (!names.hasPrefix()) {
            return topics;
        }
        Resource all = Resource.prefix(Resource.Type.TOPIC, names.localPrefix());
        return covering(Resource.Type.TOPIC, topics).stream()
                .map(resource -> resource.covers(all) ? all : resource)
                .filter(all::covers)
                .map(resource -> {
                    String rest = resource.isWildcard()
                            ? ""
                            : resource.name().substring(names.localPrefix().length());
                    return (prefix + rest).replace(".", "\\.") + (resource.isPattern() ? ".*" : "");
                })
                .toList();
    }

    private static List<Resource> covering(Resource.Type type, List<String> patterns) {
        return patterns.stream()
                .flatMap(pattern -> Coverage.of(type, pattern).resources().stream())
                .distinct()
                .toList();
    }

    /** An ACL cannot select a suffix, so a prefix stays as it is, and also covers the original topics. */
    private static Resource recovered(Resource topics) {
        return topics.isPattern() ? topics : Resource.literal(topics.type(), topics.name() + RECOVERED);
    }
}
