// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import static io.kmirrord.model.brokers.ComparedKey.compared;
import static io.kmirrord.model.brokers.ComparedKey.sameOr;
import static io.kmirrord.model.brokers.Direction.AT_LEAST;
import static io.kmirrord.model.brokers.Direction.AT_LEAST_OR_DISABLED;
import static io.kmirrord.model.brokers.Direction.AT_MOST;
import static io.kmirrord.model.brokers.Direction.INCLUDES;
import static io.kmirrord.model.brokers.Direction.INCLUDES_OR_EMPTY;
import static io.kmirrord.model.brokers.Direction.SAME;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The broker configs that {@link BrokerComparison} compares, each with the direction in which a difference is harmless, and its protection. */
final class ComparedKeys {
    static final String DECOMPRESSED_BYTES = "max.decompressed.message.bytes";
    static final String TRANSACTION_TIMEOUT = "transaction.max.timeout.ms";

    /** The source's value is irrelevant: the destination must enable the protocols that groups use. */
    static final ComparedKey PROTOCOLS = compared("group.coordinator.rebalance.protocols", INCLUDES);

    /** For a key of which nothing more is known. */
    static final String ANY_NEED = "to work with that cluster's own value, which a drill tests";

    private static final String OWN_ACLS = "their own ACLs if they rely on it";
    private static final String SAME_PRINCIPAL =
            "the same principal on both clusters, or else ACLs for the principal that each cluster gives them";
    private static final String FEW_CONNECTIONS = "to keep their connections within the limit";
    private static final String FEW_MEMBERS = "to keep their groups within the limit";
    private static final String SESSION_TIMEOUT = "a session.timeout.ms within the limit";
    private static final String GROUP_CONFIGS = "group configs within the limit";
    private static final String TOKEN_RENEWAL = "to renew or replace their delegation tokens within the limit";
    private static final String CREDENTIALS = "credentials that both clusters accept";
    private static final String TOKENS = "tokens whose claims both clusters accept";

    private static final List<ComparedKey> OF_BROKER = List.of(
            compared("allow.everyone.if.no.acl.found", SAME).security(OWN_ACLS),
            sameOr("alter.config.policy.class.name", "").security("to set only configs that the policy permits"),
            sameOr("client.quota.callback.class", "").security("to work within the quotas of that class"),
            sameOr("compression.type", "producer"),
            compared("connections.max.idle.ms", AT_LEAST_OR_DISABLED)
                    .security("to reconnect when a broker closes an idle connection"),
            sameOr("create.topic.policy.class.name", "").security("to create only topics that the policy permits"),
            compared("delegation.token.expiry.time.ms", AT_LEAST).security(TOKEN_RENEWAL),
            compared("delegation.token.max.lifetime.ms", AT_LEAST).security(TOKEN_RENEWAL),
            compared("delegation.token.secret.key", SAME).security("other credentials than delegation tokens"),
            sameOr("delete.topic.enable", "true").security("to work without deleting topics"),
            compared("group.max.session.timeout.ms", AT_LEAST).limit(SESSION_TIMEOUT),
            compared("group.max.size", AT_LEAST).limit(FEW_MEMBERS),
            compared("group.min.session.timeout.ms", AT_MOST).limit(SESSION_TIMEOUT),
            sameOr("log.cleaner.enable", "true"),
            compared("max.connections.per.ip", AT_LEAST).security(FEW_CONNECTIONS),
            compared("max.connections.per.ip.overrides", SAME).security(FEW_CONNECTIONS),
            compared(DECOMPRESSED_BYTES, AT_LEAST).security("records that are within the limit when decompressed"),
            compared("num.partitions", AT_LEAST),
            compared("offset.metadata.max.bytes", AT_LEAST).limit("to commit metadata within the limit"),
            compared("offsets.retention.minutes", AT_LEAST),
            compared("producer.id.expiration.ms", AT_LEAST),
            compared("socket.request.max.bytes", AT_LEAST).security("a max.request.size within the limit"),
            compared("super.users", SAME).security(OWN_ACLS),
            compared(TRANSACTION_TIMEOUT, AT_LEAST).limit("a transaction.timeout.ms within the limit"),
            sameOr("transaction.partition.verification.enable", "false")
                    .security("a client library that adds each partition to its transaction before it writes"),
            sameOr("transaction.two.phase.commit.enable", "true").security("to work without two-phase commit"),
            compared("transactional.id.expiration.ms", AT_LEAST));

    private static final List<ComparedKey> OF_LISTENERS = List.of(
            compared("max.connection.creation.rate", AT_LEAST)
                    .onlyOn(any -> true)
                    .security(FEW_CONNECTIONS),
            compared("max.connections", AT_LEAST).onlyOn(any -> true).security(FEW_CONNECTIONS),
            compared("principal.builder.class", SAME).onlyOn(any -> true).security(SAME_PRINCIPAL),
            compared("ssl.cipher.suites", INCLUDES_OR_EMPTY)
                    .onlyOn(Endpoint::hasTls)
                    .security("a cipher suite that both clusters enable"),
            compared(Endpoint.CLIENT_AUTH, SAME)
                    .onlyOn(Endpoint::hasTls)
                    .security("a client certificate that both clusters trust"),
            compared("ssl.enabled.protocols", INCLUDES_OR_EMPTY)
                    .onlyOn(Endpoint::hasTls)
                    .security("a TLS version that both clusters enable"),
            compared("ssl.principal.mapping.rules", SAME)
                    .onlyOn(endpoint -> endpoint.hasTls() && !endpoint.hasSasl())
                    .security(SAME_PRINCIPAL),
            compared("connections.max.reauth.ms", AT_LEAST_OR_DISABLED)
                    .onlyOn(Endpoint::hasSasl)
                    .security("a client library that reauthenticates"),
            compared(Endpoint.MECHANISMS, INCLUDES)
                    .onlyOn(Endpoint::hasSasl)
                    .security("credentials for a mechanism that is enabled on the cluster that they use"),
            compared("sasl.server.callback.handler.class", SAME)
                    .onlyOn(Endpoint::hasSasl)
                    .security(CREDENTIALS),
            compared("sasl.server.max.receive.size", AT_LEAST)
                    .onlyOn(Endpoint::hasSasl)
                    .security("tokens or tickets within the limit"),
            // It holds PLAIN's users and the options of token validators. For other mechanisms it is only the broker's
            // own login.
            compared("sasl.jaas.config", SAME)
                    .onlyOn(with("PLAIN").or(with("OAUTHBEARER")))
                    .security(CREDENTIALS),
            compared("sasl.kerberos.principal.to.local.rules", SAME)
                    .onlyOn(with("GSSAPI"))
                    .security(SAME_PRINCIPAL),
            compared("sasl.kerberos.service.name", SAME)
                    .onlyOn(with("GSSAPI"))
                    .security("the service name of the cluster that they use"));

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
            compared("group.consumer.assignors", INCLUDES),
            sameOr("group.consumer.migration.policy", "bidirectional")
                    .limit("to stop all members of a group before they change its protocol"));

    private static final List<ComparedKey> OF_STREAMS_GROUPS = List.of(
            compared("group.streams.assignors", INCLUDES),
            compared("group.streams.max.standby.replicas", AT_LEAST).limit(GROUP_CONFIGS),
            compared("group.streams.num.standby.replicas", AT_LEAST));

    private static final List<ComparedKey> OF_SHARE_GROUPS = List.of(
            compared("group.share.delivery.count.limit", AT_LEAST),
            compared("group.share.max.delivery.count.limit", AT_LEAST).limit(GROUP_CONFIGS),
            compared("group.share.max.partition.max.record.locks", AT_LEAST).limit(GROUP_CONFIGS),
            compared("group.share.max.record.lock.duration.ms", AT_LEAST).limit(GROUP_CONFIGS),
            compared("group.share.max.share.sessions", AT_LEAST).limit(FEW_MEMBERS),
            compared("group.share.min.delivery.count.limit", AT_MOST).limit(GROUP_CONFIGS),
            compared("group.share.min.partition.max.record.locks", AT_MOST).limit(GROUP_CONFIGS),
            compared("group.share.min.record.lock.duration.ms", AT_MOST).limit(GROUP_CONFIGS),
            compared("group.share.partition.max.record.locks", AT_LEAST),
            compared("group.share.record.lock.duration.ms", AT_LEAST));

    private static final List<ComparedKey> OF_DEAD_LETTER_QUEUES = List.of(
            sameOr("errors.deadletterqueue.auto.create.topics.enable", "true")
                    .security("dead-letter topics that already exist"),
            sameOr("errors.deadletterqueue.topic.name.prefix", "")
                    .security("dead-letter topics whose names both clusters permit"));

    static final List<ComparedKey> ALL = Stream.of(
                    OF_BROKER.stream(),
                    OF_LISTENERS.stream(),
                    OF_OAUTH.stream().map(key -> key.onlyOn(with("OAUTHBEARER")).security(TOKENS)),
                    ofProtocol(GroupFeature.CONSUMER, OF_CONSUMER_GROUPS),
                    ofProtocol(GroupFeature.STREAMS, OF_STREAMS_GROUPS),
                    ofProtocol(GroupFeature.SHARE, OF_SHARE_GROUPS),
                    OF_DEAD_LETTER_QUEUES.stream().map(key -> key.onlyFor(GroupFeature.DEAD_LETTER_QUEUE)))
            .flatMap(keys -> keys)
            .toList();

    private ComparedKeys() {}

    /** Returns whether a key that is not protected can name classes, without which a broker does not start. */
    static boolean namesClasses(String key) {
        return key.endsWith(".assignors");
    }

    private static Predicate<Endpoint> with(String mechanism) {
        return endpoint -> endpoint.mechanism().equals(mechanism);
    }

    /** Adds the limits that every group protocol has. The minimums and maximums bound the group configs, which are synced. */
    private static Stream<ComparedKey> ofProtocol(GroupFeature protocol, List<ComparedKey> own) {
        String prefix = "group." + protocol.name().toLowerCase(Locale.ROOT) + ".";
        Stream<ComparedKey> bounds = Stream.of("assignment.interval.ms", "heartbeat.interval.ms", "session.timeout.ms")
                .flatMap(key ->
                        Stream.of(compared(prefix + "min." + key, AT_MOST), compared(prefix + "max." + key, AT_LEAST)))
                .map(key -> key.limit(GROUP_CONFIGS));
        Stream<ComparedKey> limits = Stream.of(
                compared(prefix + "max.size", AT_LEAST).limit(FEW_MEMBERS),
                compared(prefix + "session.timeout.ms", AT_LEAST));
        return Stream.of(own.stream(), bounds, limits).flatMap(keys -> keys).map(key -> key.onlyFor(protocol));
    }
}
