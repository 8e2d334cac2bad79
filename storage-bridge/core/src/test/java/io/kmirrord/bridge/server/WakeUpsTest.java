// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WakeUpsTest {
    @Test
    void aStuckOrRejectedAppendDoesNotWithholdTheOthersFromFollowers() throws Exception {
        CountDownLatch disk = new CountDownLatch(1);
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            fixture.operations.script(request -> {
                int partition = ((Request.Append) request).partition().partition();
                if (partition == 0) {
                    disk.await();
                } else if (partition == 1) {
                    throw new BridgeException(ErrorCode.NOT_LEADER, "moved");
                }
                return FakeOperations.byDefault(request);
            });
            BridgeClient client = fixture.client();
            client.together(() -> {
                for (int partition = 0; partition < 4; partition++) {
                    CompletableFuture<?> unused = client.send(
                            ServerFixture.append(partition, 0, ByteBuffer.allocate(100)), Response.Appended.class);
                }
            });

            ServerFixture.await("two wake-ups", () -> fixture.operations.woken.size() == 2);
            disk.countDown();
            ServerFixture.await("the third", () -> fixture.operations.woken.size() == 3);
            assertThat(fixture.operations.woken)
                    .containsExactlyInAnyOrder(0, 2, 3)
                    .endsWith(0);
        }
    }

    @Test
    void aSingleAppendWakesItsFollowersBeforeItsResponseWhileARoundIsStuck() throws Exception {
        CountDownLatch disk = new CountDownLatch(1);
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            fixture.operations.script(request -> {
                if (((Request.Append) request).partition().partition() == 0) {
                    disk.await();
                }
                return FakeOperations.byDefault(request);
            });
            BridgeClient client = fixture.client();
            client.together(() -> {
                for (int partition = 0; partition < 2; partition++) {
                    CompletableFuture<?> unused = client.send(
                            ServerFixture.append(partition, 0, ByteBuffer.allocate(100)), Response.Appended.class);
                }
            });
            ServerFixture.await("the rest of the round", () -> fixture.operations.woken.contains(1));

            for (int partition = 2; partition < 50; partition++) {
                client.send(ServerFixture.append(partition, 0, ByteBuffer.allocate(100)), Response.Appended.class)
                        .get();
                assertThat(fixture.operations.woken).contains(partition);
            }
            disk.countDown();
        }
    }
}
