// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.coordinator.sync.acls.AclAnswer;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.brokers.BrokerConfig;
import io.kmirrord.statetopic.access.AclIndex;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ACLs of a mirror's source. Immutable; its requests block. */
record SourceReaders(SourceAdmin admin, AclIndex acls, boolean addressRanges) {
    private static final Logger LOG = LoggerFactory.getLogger(SourceReaders.class);

    /** Another authorizer can have rules that are no ACLs. */
    private static final Set<String> OF_KAFKA = Set.of(
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "kafka.security.authorizer.AclAuthorizer",
            "kafka.security.auth.SimpleAclAuthorizer");

    /**
     * Returns nothing if the source has no authorizer, or does not list its ACLs.
     *
     * @throws NoAnswerException if it does not respond
     */
    static Optional<SourceReaders> read(MirrorCalls calls) {
        return Calls.again(SourceClosedException.class, () -> {
            SourceAdmin admin = calls.source().admin();
            Optional<AclAnswer> answer = unlessRejected(admin.acls().acls()::read);
            return answer.flatMap(read -> Optional.ofNullable(read.acls())
                    .map(acls -> new SourceReaders(admin, new AclIndex(acls), read.addressRanges())));
        });
    }

    /** Returns whether a topic without an ACL is known to be closed. Kafka shows that the config is set, and only a bridge its value. */
    boolean closesWithoutAcl() {
        Collection<Map<String, BrokerConfig>> brokers =
                unlessRejected(admin.brokers()::configs).orElse(Map.of()).values();
        if (brokers.isEmpty() || !brokers.stream().allMatch(SourceReaders::hasKafkaAuthorizer)) {
            return false;
        }
        return brokers.stream().noneMatch(configs -> configs.containsKey(AccessQuery.ALLOW_EVERYONE))
                || unlessRejected(admin.acls().acls()::caller)
                        .filter(caller -> !caller.allowsEveryone())
                        .isPresent();
    }

    private static boolean hasKafkaAuthorizer(Map<String, BrokerConfig> configs) {
        BrokerConfig authorizer = configs.get("authorizer.class.name");
        return authorizer != null && OF_KAFKA.contains(authorizer.value());
    }

    /** Hosted sources reject these requests with all kinds of errors. An outage must not count as such a rejection. */
    private static <T> Optional<T> unlessRejected(Supplier<T> request) {
        try {
            return Optional.of(Calls.explained("cannot read the source's ACLs", request));
        } catch (NoAnswerException e) {
            Throwable reason = e.reason();
            if (!(reason instanceof ApiException)
                    || reason instanceof RetriableException
                    || reason instanceof AuthenticationException) {
                throw e;
            }
            LOG.debug("the source's access rules are unknown: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
