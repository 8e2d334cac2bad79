// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames from a non-blocking channel: first the header, then the body directly into a buffer from {@link BodyBuffer.Source}. Confined
 * to one thread.
 */
public final class FrameReader {
    /** Result of {@link #read}. */
    public enum Outcome {
        /** A whole frame: take it with {@link #takeFrame}. */
        FRAME,
        /** The channel is empty for now. */
        EMPTY,
        /** No memory is available for the body; call again when there is. */
        NO_MEMORY,
        /** The peer closed the connection; {@link #midFrame} says whether that happened in the middle of a frame. */
        END
    }

    /** A frame whose body the caller must release. */
    public record Frame(FrameHeader header, BodyBuffer body) {}

    private final int maxFrameBytes;
    private final BodyBuffer.Source source;
    private final ByteBuffer headerBytes = ByteBuffer.allocateDirect(FrameHeader.BYTES);
    private @Nullable FrameHeader header;
    private @Nullable BodyBuffer body;

    /**
     * Creates a reader.
     *
     * @param maxFrameBytes largest accepted frame, header included
     */
    public FrameReader(int maxFrameBytes, BodyBuffer.Source source) {
        this.maxFrameBytes = maxFrameBytes;
        this.source = source;
    }

    /**
     * Reads until one of the outcomes occurs.
     *
     * @throws BridgeException if the header is invalid; the stream is then unusable, and the connection must be closed
     */
    public Outcome read(ReadableByteChannel channel) throws IOException, BridgeException {
        if (header == null) {
            int count = channel.read(headerBytes);
            if (headerBytes.hasRemaining()) {
                return count < 0 ? Outcome.END : Outcome.EMPTY;
            }
            header = FrameHeader.read(headerBytes.flip(), maxFrameBytes);
        }
        if (body == null) {
            body = source.take(header.bodyBytes());
            if (body == null) {
                return Outcome.NO_MEMORY;
            }
        }
        ByteBuffer buffer = body.buffer();
        while (buffer.hasRemaining()) {
            int count = Chunks.read(channel, buffer);
            if (count <= 0) {
                return count < 0 ? Outcome.END : Outcome.EMPTY;
            }
        }
        buffer.flip();
        return Outcome.FRAME;
    }

    /** Returns the frame that {@link #read} completed, and prepares for the next one. */
    public Frame takeFrame() {
        if (header == null || body == null) {
            throw new IllegalStateException("no frame is complete");
        }
        Frame frame = new Frame(header, body);
        header = null;
        body = null;
        headerBytes.clear();
        return frame;
    }

    /** Returns whether a frame has been partially received. */
    public boolean midFrame() {
        return headerBytes.position() > 0;
    }

    /** Releases the memory of a frame that will not be completed. */
    public void abandon() {
        if (body != null) {
            body.release();
            body = null;
        }
    }
}
