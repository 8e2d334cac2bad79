// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.testkit.fault.ConfigsAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ClusterTest {
    private final Cluster cluster =
            new Cluster(ConfigsAdmin.of(_ -> Map.of()), Duration.ZERO, IllegalStateException::new);

    @Test
    void itemsThatFailOrNeverRespondHideNoOther() {
        GroupAuthorizationException denied = new GroupAuthorizationException("denied");
        Results<String, Integer> results = cluster.each(
                "reading groups",
                Map.of(
                        "silent", new CompletableFuture<>(),
                        "denied", CompletableFuture.failedFuture(denied),
                        "billing", CompletableFuture.completedFuture(7)));

        assertThat(results.found()).isEqualTo(Map.of("billing", 7));
        assertThat(results.failed()).containsOnlyKeys("silent", "denied").containsEntry("denied", denied);
        assertThat(results.failed().get("silent")).isInstanceOf(TimeoutException.class);
    }

    @Test
    void theAdminClientGetsTheTimeoutOfTheCall() {
        assertThat(cluster.within(Duration.ofSeconds(3))
                        .timed(new ListTopicsOptions())
                        .timeoutMs())
                .isEqualTo(3_000);
    }

    @Test
    void aFailureAndAnInterruptAreMapped() {
        GroupAuthorizationException denied = new GroupAuthorizationException("denied");
        assertThatThrownBy(() -> cluster.await("listing", CompletableFuture.failedFuture(denied)))
                .hasMessage("listing")
                .hasCause(denied);

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> cluster.await("listing", new CompletableFuture<>()))
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anInterruptedThreadSendsNoRequest() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> cluster.call("listing", _ -> {
                    throw new AssertionError("sent");
                }))
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void onlyAToleratedErrorGivesAnEmptyResult() {
        GroupAuthorizationException denied = new GroupAuthorizationException("denied");
        Function<Cluster, String> read = client -> client.await("listing", CompletableFuture.failedFuture(denied));

        assertThat(cluster.unless(denied::equals, read)).isEmpty();
        assertThatThrownBy(() -> cluster.unless(_ -> false, read))
                .hasMessage("listing")
                .hasCause(denied);
    }

    @Test
    void parallelTasksOverlapAndKeepTheirOrder() {
        CompletableFuture<String> second = new CompletableFuture<>();
        List<Supplier<String>> tasks =
                List.of(() -> "after " + second.join(), () -> String.valueOf(second.complete("the second")));

        assertThat(Parallel.all("testing", cluster.errors(), tasks)).containsExactly("after the second", "true");
    }

    @Test
    void aFailedTaskInterruptsThoseThatAreNoLongerAwaited() throws Exception {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        CompletableFuture<InterruptedException> interrupted = new CompletableFuture<>();
        RuntimeException failure = new IllegalArgumentException("first");
        List<Supplier<Boolean>> tasks = List.of(
                () -> {
                    started.join();
                    throw failure;
                },
                () -> {
                    started.complete(true);
                    try {
                        new CountDownLatch(1).await();
                        return false;
                    } catch (InterruptedException e) {
                        return interrupted.complete(e);
                    }
                });

        assertThatThrownBy(() -> Parallel.all("testing", cluster.errors(), tasks))
                .isSameAs(failure);
        assertThat(interrupted.get()).isNotNull();
    }
}
