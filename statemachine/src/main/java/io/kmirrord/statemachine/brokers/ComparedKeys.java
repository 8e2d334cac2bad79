// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.brokers;

import static io.kmirrord.statemachine.brokers.ComparedKey.compared;
import static io.kmirrord.statemachine.brokers.ComparedKey.sameOr;
import static io.kmirrord.statemachine.brokers.Direction.AT_LEAST;
import static io.kmirrord.statemachine.brokers.Direction.AT_LEAST_OR_DISABLED;
import static io.kmirrord.statemachine.brokers.Direction.AT_MOST;
import static io.kmirrord.statemachine.brokers.Direction.INCLUDES;
import static io.kmirrord.statemachine.brokers.Direction.INCLUDES_OR_EMPTY;
import static io.kmirrord.statemachine.brokers.Direction.SAME;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The broker configs that {@link BrokerComparison} compares, each with the direction in which a difference is harmless. */
final class ComparedKeys {
    static final String DECOMPRESSED_BYTES = "max.decompressed.message.bytes";
    static final String TRANSACTION_TIMEOUT = "transaction.max.timeout.ms";

    /** The source's value is irrelevant: the destination must enable the protocols that groups use. */
    static final ComparedKey PROTOCOLS = compared("group.coordinator.rebalance.protocols", INCLUDES);

    private static final List<ComparedKey> OF_BROKER = List.of(
            compared("allow.everyone.if.no.acl.found", SAME),
            sameOr("alter.config.policy.class.name", ""),
            sameOr("client.quota.callback.class", ""),
            sameOr("compression.type", "producer"),
            compared("connections.max.idle.ms", AT_LEAST_OR_DISABLED),
            sameOr("create.topic.policy.class.name", ""),
            compared("delegation.token.expiry.time.ms", AT_LEAST),
            compared("delegation.token.max.lifetime.ms", AT_LEAST),
            compared("delegation.token.secret.key", SAME),
            sameOr("delete.topic.enable", "true"),
            compared("group.max.session.timeout.ms", AT_LEAST),
            compared("group.max.size", AT_LEAST),
            compared("group.min.session.timeout.ms", AT_MOST),
            sameOr("log.cleaner.enable", "true"),
            compared("max.connections.per.ip", AT_LEAST),
            compared("max.connections.per.ip.overrides", SAME),
            compared(DECOMPRESSED_BYTES, AT_LEAST),
            compared("num.partitions", AT_LEAST),
            compared("offset.metadata.max.bytes", AT_LEAST),
            compared("offsets.retention.minutes", AT_LEAST),
            compared("producer.id.expiration.ms", AT_LEAST),
            compared("socket.request.max.bytes", AT_LEAST),
            compared("super.users", SAME),
            compared(TRANSACTION_TIMEOUT, AT_LEAST),
            sameOr("transaction.partition.verification.enable", "false"),
            sameOr("transaction.two.phase.commit.enable", "true"),
            compared("transactional.id.expiration.ms", AT_LEAST));

    private static final List<ComparedKey> OF_LISTENERS = List.of(
            compared("max.connection.creation.rate", AT_LEAST).onlyOn(any -> true),
            compared("max.connections", AT_LEAST).onlyOn(any -> true),
            compared("principal.builder.class", SAME).onlyOn(any -> true),
            compared("ssl.cipher.suites", INCLUDES_OR_EMPTY).onlyOn(Endpoint::hasTls),
            compared(Endpoint.CLIENT_AUTH, SAME).onlyOn(Endpoint::hasTls),
            compared("ssl.enabled.protocols", INCLUDES_OR_EMPTY).onlyOn(Endpoint::hasTls),
            compared("ssl.principal.mapping.rules", SAME).onlyOn(endpoint -> endpoint.hasTls() && !endpoint.hasSasl()),
            compared("connections.max.reauth.ms", AT_LEAST_OR_DISABLED).onlyOn(Endpoint::hasSasl),
            compared(Endpoint.MECHANISMS, INCLUDES).onlyOn(Endpoint::hasSasl),
            compared("sasl.server.callback.handler.class", SAME).onlyOn(Endpoint::hasSasl),
            compared("sasl.server.max.receive.size", AT_LEAST).onlyOn(Endpoint::hasSasl),
            // It holds PLAIN's users and the options of token validators. For other mechanisms it is only the broker's
            // own login.
            compared("sasl.jaas.config", SAME).onlyOn(with("PLAIN").or(with("OAUTHBEARER"))),
            compared("sasl.kerberos.principal.to.local.rules", SAME).onlyOn(with("GSSAPI")),
            compared("sasl.kerberos.service.name", SAME).onlyOn(with("GSSAPI")));

    private static final List<ComparedKey> OF_OAUTH = List.of(
            sameOr("sasl.oauthbearer.allow.unverified.audience", "true"),
            sameOr("sasl.oauthbearer.allow.unverified.issuer", "true"),
            compared("sasl.oauthbearer.clock.skew.seconds", AT_LEAST),
            compared("sasl.oauthbearer.expected.audience", INCLUDES_OR_EMPTY),
            sameOr("sasl.oauthbearer.expected.issuer", ""),
            compared("sasl.oauthbearer.jwt.validator.class", SAME),
            compared("sasl.oauthbearer.scope.claim.name", SAME),
            compared("sasl.oauthbearer.sub.claim.name", SAME));

    private static final List<ComparedKey> OF_CONSUMER_GROUPS = List.of(
            compared("group.consumer.assignors", INCLUDES), sameOr("group.consumer.migration.policy", "bidirectional"));

    private static final List<ComparedKey> OF_STREAMS_GROUPS = List.of(
            compared("group.streams.assignors", INCLUDES),
            compared("group.streams.max.standby.replicas", AT_LEAST),
            compared("group.streams.num.standby.replicas", AT_LEAST));

    private static final List<ComparedKey> OF_SHARE_GROUPS = List.of(
            compared("group.share.delivery.count.limit", AT_LEAST),
            compared("group.share.max.delivery.count.limit", AT_LEAST),
            compared("group.share.max.partition.max.record.locks", AT_LEAST),
            compared("group.share.max.record.lock.duration.ms", AT_LEAST),
            compared("group.share.max.share.sessions", AT_LEAST),
            compared("group.share.min.delivery.count.limit", AT_MOST),
            compared("group.share.min.partition.max.record.locks", AT_MOST),
            compared("group.share.min.record.lock.duration.ms", AT_MOST),
            compared("group.share.partition.max.record.locks", AT_LEAST),
            compared("group.share.record.lock.duration.ms", AT_LEAST));

    private static final List<ComparedKey> OF_DEAD_LETTER_QUEUES = List.of(
            sameOr("errors.deadletterqueue.auto.create.topics.enable", "true"),
            sameOr("errors.deadletterqueue.topic.name.prefix", ""));

    static final List<ComparedKey> ALL = Stream.of(
                    OF_BROKER.stream(),
                    OF_LISTENERS.stream(),
                    OF_OAUTH.stream().map(key -> key.onlyOn(with("OAUTHBEARER"))),
                    ofProtocol(GroupFeature.CONSUMER, OF_CONSUMER_GROUPS),
                    ofProtocol(GroupFeature.STREAMS, OF_STREAMS_GROUPS),
                    ofProtocol(GroupFeature.SHARE, OF_SHARE_GROUPS),
                    OF_DEAD_LETTER_QUEUES.stream().map(key -> key.onlyFor(GroupFeature.DEAD_LETTER_QUEUE)))
            .flatMap(keys -> keys)
            .toList();

    private ComparedKeys() {}

    private static Predicate<Endpoint> with(String mechanism) {
        return endpoint -> endpoint.mechanism().equals(mechanism);
    }

    /** Adds the limits that every group protocol has. The minimums and maximums bound the group configs, which are synced. */
    private static Stream<ComparedKey> ofProtocol(GroupFeature protocol, List<ComparedKey> own) {
        String prefix = "group." + protocol.name().toLowerCase(Locale.ROOT) + ".";
        Stream<ComparedKey> bounds = Stream.of("assignment.interval.ms", "heartbeat.interval.ms", "session.timeout.ms")
                .flatMap(key ->
                        Stream.of(compared(prefix + "min." + key, AT_MOST), compared(prefix + "max." + key, AT_LEAST)));
        Stream<ComparedKey> limits =
                Stream.of(compared(prefix + "max.size", AT_LEAST), compared(prefix + "session.timeout.ms", AT_LEAST));
        return Stream.of(own.stream(), bounds, limits).flatMap(keys -> keys).map(key -> key.onlyFor(protocol));
    }
}
