// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.testkit.fault.ClosedPort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests a source whose mirror's settings change, or whose connections time out, during a request. */
final class AdminSourceTest {

    @Test
    void aTimeoutOfTheWireClientReplacesTheAdminClient() throws Exception {
        AtomicLong timeouts = new AtomicLong();
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                AdminSource source = new AdminSource(
                        Map.of(
                                "bootstrap.servers",
                                "127.0.0.1:" + silent.getLocalPort(),
                                "request.timeout.ms",
                                "600000",
                                "socket.connection.setup.timeout.ms",
                                "600000"),
                        SourcePolicy.EVERYTHING,
                        () -> CompletableFuture.completedFuture(Optional.empty()),
                        timeouts::get)) {
            silent.setSoTimeout(30_000);
            CompletableFuture<?> stuck = Calls.start(source::clusterId);
            try (Socket forgotten = silent.accept()) {
                forgotten.setSoTimeout(30_000);
                assertThat(forgotten.getInputStream().read()).isNotNegative();
                timeouts.incrementAndGet();
                CompletableFuture<?> next = Calls.start(source::clusterId);

                try (Socket fresh = silent.accept()) {
                    assertThat(fresh.getInputStream().read()).isNotNegative();
                    assertThat(List.of(stuck, next))
                            .as("neither has waited for a timeout")
                            .noneMatch(CompletableFuture::isDone);
                }
            }
        }
    }

    @Test
    void requestsAfterCloseFailWithTheReasonAndEarlierOnesAlwaysComplete() throws Exception {
        try (ClosedPort nobody = new ClosedPort()) {
            AdminSource source = new AdminSource(
                    Map.of(
                            "bootstrap.servers", "127.0.0.1:" + nobody.port(),
                            "default.api.timeout.ms", "500",
                            "request.timeout.ms", "500"),
                    SourcePolicy.EVERYTHING,
                    () -> CompletableFuture.completedFuture(Optional.empty()),
                    () -> 0);
            CompletableFuture<?> before = Calls.start(source::clusterId);
            source.close();
            assertThat(before).failsWithin(20, TimeUnit.SECONDS);
            for (CompletableFuture<?> after : List.of(
                    Calls.start(source::clusterId),
                    Calls.start(() -> source.shareGroups().offsets(Set.of("g"))),
                    Calls.start(() -> source.configs().read(Set.of("t"))),
                    Calls.start(() -> source.acls().acls().read()))) {
                assertThat(after)
                        .failsWithin(20, TimeUnit.SECONDS)
                        .withThrowableOfType(ExecutionException.class)
                        .withCauseInstanceOf(SourceClosedException.class);
            }
            source.forget();
            source.close();
        }
    }
}
