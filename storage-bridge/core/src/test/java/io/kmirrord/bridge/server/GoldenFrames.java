// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.FrameHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** A valid frame of every request and response. These frames define the layout of wire version 1. */
final class GoldenFrames {
    private static final Path FILE = Path.of("..", "client", "src", "test", "resources", "golden", "wire-v1.txt");
    private static final int FLAGS_AT = 5;
    private static final int TYPE_AT = 6;

    private GoldenFrames() {}

    static List<byte[]> requests() throws IOException {
        return all().stream().filter(frame -> frame[FLAGS_AT] == 0).toList();
    }

    static List<byte[]> answers() throws IOException {
        return all().stream().filter(frame -> frame[FLAGS_AT] == 1).toList();
    }

    private static List<byte[]> all() throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(HexFormat.of()::parseHex)
                .toList();
    }

    static byte[] body(byte[] frame) {
        return ByteBuffer.allocate(frame.length - FrameHeader.BYTES)
                .put(frame, FrameHeader.BYTES, frame.length - FrameHeader.BYTES)
                .array();
    }

    /** Returns a frame with another body and id, and a matching header. */
    static byte[] with(byte[] frame, long id, byte[] body) {
        return ByteBuffer.allocate(FrameHeader.BYTES + body.length)
                .putInt(FrameHeader.BYTES - Integer.BYTES + body.length)
                .put((byte) 1)
                .put(frame[FLAGS_AT])
                .putShort(ByteBuffer.wrap(frame).getShort(TYPE_AT))
                .putLong(id)
                .put(body)
                .array();
    }
}
