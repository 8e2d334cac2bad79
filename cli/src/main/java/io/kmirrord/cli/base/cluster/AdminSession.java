// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.ConnectionCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An Admin client of a cluster that need not run kmirrord, whose failures become errors of a command. For one thread. */
public final class AdminSession implements AutoCloseable {
    /** After this time without a response, the cause is diagnosed. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final AdminTopics client;

    private AdminSession(StateTopicConfig config) {
        client = new AdminTopics(config);
    }

    /**
     * Connects, and blocks until the cluster responds. The caller closes the result.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_CLIENT_CONFIG, LOGIN_REFUSED, UNREACHABLE
     */
    public static AdminSession open(StateTopicConfig config) {
        AdminSession session = new AdminSession(config);
        try {
            CompletableFuture<String> id =
                    Answers.future(session.cluster().admin().describeCluster().clusterId());
            boolean responded = Parallel.endsWithin(PATIENCE, id).join();
            List<String> problems = responded ? List.of() : ConnectionCheck.explain(config);
            if (!problems.isEmpty() && !id.isDone()) {
                throw CliError.UNREACHABLE.with(String.join("; ", problems));
            }
            session.cluster().await("connecting", id);
            return session;
        } catch (RuntimeException e) {
            session.close();
            throw e instanceof StateTopicException ? ClientErrors.of(e) : e;
        }
    }

    /** Its calls throw NOT_AUTHORIZED, UNREACHABLE or OUT_OF_TIME. */
    public Cluster cluster() {
        return client.cluster();
    }

    @Override
    public void close() {
        client.close();
    }
}
