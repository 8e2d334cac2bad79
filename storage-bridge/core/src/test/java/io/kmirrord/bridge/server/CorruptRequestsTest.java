// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import static io.kmirrord.bridge.server.ServerFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.Mutations;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Feeds corrupted requests of every operation to the server: it responds or closes the connection, and still serves other clients. */
@Timeout(120)
class CorruptRequestsTest {
    private static final int ROUNDS = HostileInput.rounds(4000);
    /** Average allocation of the thread that reads and decodes; an input has about 100 bytes. */
    private static final long MAX_ALLOCATED_BYTES = 16 << 10;

    private final Random random = new Random(HostileInput.SEED);
    private int accepted;
    private int refused;

    @Test
    void everyCorruptRequestGetsAResponseOrClosesOnlyItsConnection() throws Exception {
        List<byte[]> requests = GoldenFrames.requests();
        assertThat(requests).hasSizeGreaterThanOrEqualTo(Request.class.getPermittedSubclasses().length);
        try (ServerFixture fixture = new ServerFixture(Map.of())) {
            fixture.operations.script(request -> new Response.LogStart(0));
            BridgeClient bystander = fixture.client();
            long before = HostileInput.allocatedBy("kmirrord-bridge-io");
            try (RawPeer peer = fixture.raw().hello()) {
                for (int i = 0; i < ROUNDS; i++) {
                    byte[] valid = requests.get(i % requests.size());
                    answered(peer, GoldenFrames.with(valid, i + 2, Mutations.of(GoldenFrames.body(valid), random)));
                }
            }
            for (int i = 0; i < ROUNDS / 10; i++) {
                byte[] whole = Mutations.of(requests.get(i % requests.size()), random);
                try (RawPeer peer = i % 4 == 0 ? fixture.raw() : fixture.raw().hello()) {
                    answeredOrClosed(peer, whole);
                }
            }
            assertThat(HostileInput.allocatedBy("kmirrord-bridge-io") - before)
                    .isLessThan(MAX_ALLOCATED_BYTES * ROUNDS);
            assertThat(bystander
                            .send(ServerFixture.begin(0), Response.LogStart.class)
                            .get(10, TimeUnit.SECONDS))
                    .isNotNull();
            await(
                    "the end of all others",
                    () -> fixture.server().counters().connections.get() == 1);
            await(
                    "the end of their requests",
                    () -> fixture.server().counters().requestsInFlight.get() == 0);
            assertThat(fixture.server().memory().inUseBytes()).isZero();
        }
        HostileInput.print("requests to the storage bridge", accepted, refused);
        assertThat(accepted).isPositive();
        assertThat(refused).isGreaterThan(accepted / 10);
    }

    /** The header is valid, so the server knows where the next request starts: the connection must stay open. */
    private void answered(RawPeer peer, byte[] frame) throws Exception {
        peer.bytes(ByteBuffer.wrap(frame));
        Response answer = peer.answer();
        assertThat(answer).as(HexFormat.of().formatHex(frame)).isNotNull();
        count(frame, answer);
    }

    private void answeredOrClosed(RawPeer peer, byte[] frame) throws Exception {
        peer.tryBytes(ByteBuffer.wrap(frame));
        peer.channel.shutdownOutput();
        count(frame, peer.answer());
    }

    private void count(byte[] frame, @Nullable Response answer) {
        if (answer instanceof Response.Refused refusal) {
            assertThat(refusal.code())
                    .as("%s: %s", HexFormat.of().formatHex(frame), refusal.message())
                    .isNotEqualTo(ErrorCode.INTERNAL);
        }
        if (answer == null || answer instanceof Response.Refused) {
            refused++;
        } else {
            accepted++;
        }
    }
}
