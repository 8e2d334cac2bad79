// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.ConnectionCheck;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;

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
     * @throws io.kmirrord.cli.io.CliException BAD_CLIENT_CONFIG, LOGIN_REFUSED, UNREACHABLE
     */
    public static AdminSession open(StateTopicConfig config) {
        AdminSession session = new AdminSession(config);
        try {
            CompletableFuture<String> id =
                    Answers.future(session.admin().describeCluster().clusterId());
            boolean responded = id.handle((value, problem) -> true)
                    .completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS)
                    .join();
            List<String> problems = responded ? List.of() : ConnectionCheck.explain(config);
            if (!problems.isEmpty() && !id.isDone()) {
                throw CliError.UNREACHABLE.with(String.join("; ", problems));
            }
            session.await(id, "connecting");
            return session;
        } catch (RuntimeException e) {
            session.close();
            throw e instanceof StateTopicException ? ClientErrors.of(e) : e;
        }
    }

    public Cluster cluster() {
        return client.cluster();
    }

    public Admin admin() {
        return client.cluster().admin();
    }

    /**
     * Waits for a response.
     *
     * @param what a phrase such as {@code listing topics}
     * @throws io.kmirrord.cli.io.CliException NOT_AUTHORIZED, UNREACHABLE, OUT_OF_TIME
     */
    public <T> T await(Future<T> response, String what) {
        return client.cluster().await(what, response);
    }

    @Override
    public void close() {
        client.close();
    }
}
