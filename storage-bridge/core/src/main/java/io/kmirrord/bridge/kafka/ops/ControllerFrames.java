// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerEnvelope;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.EncodedFrame;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.FrameHeader;
import io.kmirrord.bridge.wire.Frames;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.WireVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AllocateProducerIdsResponse;

/**
 * Encodes and decodes the frames between two bridges, which have the same format as on the socket. Bridges negotiate no version, so they
 * use the lowest. Pure.
 */
final class ControllerFrames {
    /** Not used to match responses, which arrive in the order of the calls. */
    private static final int ID = 1;

    private ControllerFrames() {}

    static byte[] of(Request request) {
        return bytes(Frames.encode(WireVersion.MIN, ID, request));
    }

    static byte[] of(Response response) {
        return bytes(Frames.encode(WireVersion.MIN, ID, response));
    }

    private static byte[] bytes(EncodedFrame frame) {
        byte[] bytes = new byte[frame.head().remaining()];
        frame.head().get(bytes);
        return bytes;
    }

    static Request request(byte[] frame) throws BridgeException {
        ByteBuffer in = ByteBuffer.wrap(frame);
        return Frames.decodeRequest(FrameHeader.read(in, Integer.MAX_VALUE), in);
    }

    /** Returns exactly one response per call, regardless of what was received. */
    static List<Response> answers(ClientResponse response, int calls) {
        List<byte[]> frames = response.responseBody() instanceof AllocateProducerIdsResponse body
                ? ControllerEnvelope.answers(body.data())
                : List.of();
        if (frames.size() != calls) {
            return Collections.nCopies(calls, notServed(response));
        }
        List<Response> answers = new ArrayList<>();
        for (byte[] frame : frames) {
            answers.add(answer(frame));
        }
        return answers;
    }

    static Response answer(byte[] frame) {
        try {
            ByteBuffer in = ByteBuffer.wrap(frame);
            return Frames.decodeResponse(FrameHeader.read(in, Integer.MAX_VALUE), in);
        } catch (BridgeException e) {
            return new Response.Refused(
                    ErrorCode.UNSUPPORTED_VERSION,
                    e.value(),
                    "the active controller's storage bridge is from another release and sent a response that"
                            + " cannot be read: " + e.getMessage());
        }
    }

    private static Response notServed(ClientResponse response) {
        String node = "node " + response.destination();
        if (!(response.responseBody() instanceof AllocateProducerIdsResponse body)) {
            return new Response.Refused(
                    ErrorCode.INTERNAL,
                    -1,
                    "the request to the controller, " + node + ", failed: "
                            + (response.authenticationException() == null
                                    ? String.valueOf(response.versionMismatch())
                                    : response.authenticationException().toString()));
        }
        Errors error = Errors.forCode(body.data().errorCode());
        if (error == Errors.STALE_BROKER_EPOCH || error == Errors.NONE) {
            return new Response.Refused(
                    ErrorCode.UNSUPPORTED_BROKER,
                    -1,
                    "the active controller, " + node
                            + ", runs without a storage bridge that serves other nodes; install this release on that node"
                            + " and restart it");
        }
        return new Response.Refused(
                ErrorCode.INTERNAL,
                -1,
                "the active controller, " + node + ", returned " + error + ": " + error.message());
    }
}
