// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.ClientSettings;
import io.kmirrord.statetopic.kafka.Deadline;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.ScopedAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries the transaction coordinator. Queries are rare, so each one creates its own Admin client. */
record TimeoutOwnership(StateTopicConfig config, int nodeId, int timeoutMs) implements Ownership {
    private static final Logger LOG = LoggerFactory.getLogger(TimeoutOwnership.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    @Override
    public boolean takenOver() {
        try {
            return ask().transactionTimeoutMs() != timeoutMs;
        } catch (ExecutionException | TimeoutException e) {
            if (Problems.unwrap(e) instanceof TransactionalIdNotFoundException) {
                return false;
            }
            String id = ClientSettings.transactionalId(config, nodeId);
            throw Problems.of(
                    e,
                    "looking up the producer of " + id,
                    Permission.WRITE_TRANSACTIONS.on(Scope.transactionsOf(config.stateTopic())),
                    config);
        }
    }

    @Override
    public Optional<Identity> identity() {
        try {
            TransactionDescription producer = ask();
            return Optional.of(new Identity(producer.producerId(), producer.producerEpoch()));
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("The transaction coordinator does not report the producer id", e);
            return Optional.empty();
        }
    }

    private TransactionDescription ask() throws ExecutionException, TimeoutException {
        String id = ClientSettings.transactionalId(config, nodeId);
        try (ScopedAdmin admin = ScopedAdmin.open(config)) {
            return new Answers(config, Deadline.in(TIMEOUT))
                    .getRaw(admin.client().describeTransactions(List.of(id)).description(id));
        }
    }
}
