// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import static io.kmirrord.model.permission.Permission.DESCRIBE_CLUSTER;
import static io.kmirrord.model.permission.Permission.DESCRIBE_CLUSTER_CONFIGS;
import static io.kmirrord.model.permission.Permission.DESCRIBE_GROUPS;
import static io.kmirrord.model.permission.Permission.onTopic;

import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.SourceSite;
import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.coordinator.sync.acls.AclAnswer;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.diff.Reading;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.StateView;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads both clusters for one evaluation. A request is sent when an item first needs it, and at most once. Every method returns by the
 * deadline, or throws {@link MissingEvidenceException}. Thread-safe; blocks.
 */
final class Reads {
    private static final Logger LOG = LoggerFactory.getLogger(Reads.class);

    /** The permission that a request needs. */
    enum Permission {
        CLUSTER(DESCRIBE_CLUSTER.onCluster()),
        CLUSTER_CONFIGS(DESCRIBE_CLUSTER_CONFIGS.onCluster()),
        /** For this one and the next, the check of permissions has the names and prints the grants. */
        TOPICS(onTopic(Role.MIRROR, Resource.UNNAMED).text()),
        GROUPS(DESCRIBE_GROUPS.on(Resource.UNNAMED).text());

        private final String text;

        @SuppressWarnings("ImmutableEnumChecker") // A record with an unmodifiable set.
        private final Optional<Grant> grant;

        Permission(Grant grant) {
            this.text = grant.text();
            this.grant = Optional.of(grant);
        }

        Permission(String text) {
            this.text = text;
            this.grant = Optional.empty();
        }
    }

    private record Source(SourceAdmin admin, ClusterMetadata metadata) {}

    /** A result that several items share, including its failure. */
    static final class Once<T> {
        private @Nullable T value;
        private @Nullable MissingEvidenceException failure;

        synchronized T get(Supplier<T> read) {
            if (failure != null) {
                throw failure;
            }
            try {
                if (value == null) {
                    value = read.get();
                }
                return value;
            } catch (MissingEvidenceException e) {
                failure = e;
                throw e;
            }
        }
    }

    final MirrorCalls calls;
    final ReadinessFacts facts;
    private final long deadlineNanos;
    private final Once<Source> source = new Once<>();
    private final Once<Map<String, DestinationAccess.Topic>> topics = new Once<>();
    private final Once<Map<String, ConfigAnswer>> configs = new Once<>();
    private final Once<Map<Integer, Map<String, BrokerConfig>>> brokers = new Once<>();
    private final Once<Optional<Set<AclBinding>>> sourceAcls = new Once<>();
    private final Once<Optional<Set<AclBinding>>> destinationAcls = new Once<>();
    private final Once<Optional<SourceSite>> site = new Once<>();

    Reads(MirrorCalls calls, ReadinessFacts facts, Duration limit) {
        this.calls = calls;
        this.facts = facts;
        this.deadlineNanos = System.nanoTime() + limit.toNanos();
    }

    /** Returns a result that only adds detail to an item; empty if it cannot be read. */
    static <T> Optional<T> optional(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (MissingEvidenceException e) {
            return Optional.empty();
        }
    }

    Duration left() {
        return Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    }

    /** An unreachable source may use up only half of the time, because some items continue without it. */
    private Source connected() {
        return source.get(() -> {
            Reading<Source> read = Reading.of(
                    () -> Calls.again(SourceClosedException.class, () -> {
                        // The listing comes first, because it does not wait for a source that is known to be lost.
                        ClusterMetadata topics = calls.source().allTopics().answer();
                        return new Source(calls.source().admin(), topics);
                    }),
                    left().dividedBy(2));
            if (read.value() == null) {
                LOG.debug("mirror {}: the readiness report cannot use the source", calls.mirror(), read.problem());
                throw new MissingEvidenceException(Risk.SOURCE_UNAVAILABLE);
            }
            return read.value();
        });
    }

    SourceAdmin sourceAdmin() {
        return connected().admin();
    }

    ClusterMetadata sourceMetadata() {
        return connected().metadata();
    }

    <T> T source(Permission permission, Function<SourceAdmin, T> request) {
        SourceAdmin admin = sourceAdmin();
        return read(Place.SOURCE, permission, () -> request.apply(admin));
    }

    <T> T destination(Permission permission, Function<CoordinatorParts, T> request) {
        return read(Place.DESTINATION, permission, () -> request.apply(calls.parts()));
    }

    /** Queries the view of the destination's state topic. */
    <T> T state(Function<StateView, T> query) {
        return destination(
                Permission.TOPICS, parts -> Calls.await(() -> parts.topic().read(query)));
    }

    private <T> T read(Place place, Permission permission, Supplier<T> request) {
        try {
            return Calls.within(left(), request);
        } catch (NoAnswerException e) {
            if (e.reason() instanceof AuthorizationException) {
                throw denied(place, permission);
            }
            if (place == Place.SOURCE && e.reason() instanceof UnsupportedVersionException) {
                throw new MissingEvidenceException(Risk.SOURCE_TOO_OLD);
            }
            throw failed(place, Problems.text(e.reason()));
        }
    }

    MissingEvidenceException failed(Place place, String why) {
        LOG.info(
                "mirror {}: the readiness report lacks a response from the {}: {}",
                calls.mirror(),
                place.name().toLowerCase(Locale.ROOT),
                Printable.shortLine(why));
        return new MissingEvidenceException(place == Place.SOURCE ? Risk.SOURCE_UNREAD : Risk.DESTINATION_UNREAD);
    }

    MissingEvidenceException denied(Place place, Permission permission) {
        List<Step> grant = principal(place)
                .flatMap(name -> permission.grant.map(needed -> ToolCommands.grant(place, name, List.of(needed))))
                .stream()
                .toList();
        return new MissingEvidenceException(ReadinessItem.of(
                        place == Place.SOURCE ? Risk.SOURCE_DENIED : Risk.DESTINATION_DENIED,
                        List.of(),
                        List.of(permission.text))
                .resolvedBy(grant, Map.of()));
    }

    /** Returns the daemon's principal on a cluster, if its credentials show it. */
    Optional<String> principal(Place place) {
        return place == Place.SOURCE
                ? sourceAdmin().accounts().ownUser().map(user -> "User:" + user)
                : calls.parts().writer().grantee().map(Grantee::name).filter(name -> name.startsWith("User:"));
    }

    /** Returns the running topics that the destination has. */
    Map<String, DestinationAccess.Topic> topics() {
        return topics.get(() ->
                destination(Permission.TOPICS, parts -> parts.destination().topics(facts.running())));
    }

    /** Returns the configs of a running topic on the destination; empty if only this topic cannot be read. */
    Optional<TopicConfigs> configs(String topic) {
        return Optional.ofNullable(configs.get(() -> destination(
                                Permission.TOPICS, parts -> parts.configs().read(facts.running())))
                        .get(topic))
                .map(ConfigAnswer::configs);
    }

    /** Returns the configs of the destination's brokers; those of a fenced broker are empty. */
    Map<Integer, Map<String, BrokerConfig>> brokers() {
        return brokers.get(() -> {
            DestinationAccess.Nodes nodes =
                    destination(Permission.CLUSTER, parts -> parts.destination().nodes());
            Map<Integer, Map<String, BrokerConfig>> found = new TreeMap<>();
            found.putAll(destination(
                    Permission.CLUSTER_CONFIGS,
                    parts -> parts.destination().brokers().configs()));
            nodes.brokers().forEach(broker -> found.putIfAbsent(broker, Map.of()));
            return found;
        });
    }

    /** Returns all ACLs of a cluster; empty if it has no authorizer. */
    Optional<Set<AclBinding>> acls(Place place) {
        return place == Place.SOURCE
                ? sourceAcls.get(() -> listed(
                        place,
                        source(Permission.CLUSTER, admin -> admin.acls().acls().read())))
                : destinationAcls.get(() -> listed(
                        place,
                        destination(Permission.CLUSTER, parts -> parts.acls().read())));
    }

    private Optional<Set<AclBinding>> listed(Place place, AclAnswer answer) {
        AclRefusal refusal = answer.refusal();
        if (refusal != null && refusal.kind() != AclRefusal.Kind.NO_AUTHORIZER) {
            throw refusal.kind() == AclRefusal.Kind.DENIED
                    ? denied(place, Permission.CLUSTER)
                    : failed(place, refusal.text());
        }
        return Optional.ofNullable(answer.acls());
    }

    /** Returns the kmirrord installation on the source; empty if the source has no state topic. */
    Optional<SourceSite> site() {
        return site.get(
                () -> source(Permission.TOPICS, admin -> calls.parts().source().site(calls.mirror())));
    }
}
