// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the stream into frames, each in one buffer of exactly its size:
 * <pre>
 * | length 4 | frame: length bytes, at least 4 (correlation id) |
 * </pre>
 * A length outside [4, max] is rejected before anything is allocated. {@link #lend} lets the socket write straight into the frame; bytes
 * that came another way are copied. Confined to the event loop.
 */
final class FrameReader extends ChannelInboundHandlerAdapter {

    private static final int LENGTH_BYTES = 4;
    private static final int MIN_FRAME_BYTES = 4;
    /** Type and major version at the start of a TLS alert, which is how TLS listeners respond to plaintext. */
    private static final int TLS_ALERT = 0x1503;

    private final String peer;
    private final int maxFrameBytes;
    private final IntConsumer onFrameStart;

    private int lengthBytesRead;
    private int length;
    /** The frame being filled, from its length on until it is passed on. */
    private @Nullable ByteBuf frame;
    /** The part of {@link #frame} that the socket reads into at this moment. */
    private @Nullable ByteBuf lent;
    /** Bytes of frames received so far. */
    private long received;
    /** After a rejected length nothing in the stream can be trusted. */
    private boolean broken;

    /**
     * @param peer for messages
     * @param maxFrameBytes largest length accepted
     * @param onFrameStart called with each length before allocation; may reject the frame by throwing {@link WireException}
     */
    FrameReader(String peer, int maxFrameBytes, IntConsumer onFrameStart) {
        this.peer = peer;
        this.maxFrameBytes = maxFrameBytes;
        this.onFrameStart = onFrameStart;
    }

    /** Bytes of frames received so far, including an incomplete frame. */
    long received() {
        return received;
    }

    /** The unfilled rest of the current frame, for the socket to read into; null when no frame has started. */
    @Nullable
    ByteBuf lend() {
        ByteBuf current = frame;
        if (current == null) {
            return null;
        }
        ByteBuf rest = current.retainedSlice(current.writerIndex(), current.writableBytes());
        rest.setIndex(0, 0);
        lent = rest;
        return rest;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        try {
            if (broken) {
                return;
            }
            ByteBuf current = frame;
            if (isLent(in) && current != null) {
                lent = null;
                received += in.readableBytes();
                current.writerIndex(current.writerIndex() + in.readableBytes());
                passOnIfFull(ctx, current);
                return;
            }
            while (in.isReadable()) {
                consume(ctx, in);
            }
        } catch (WireException e) {
            broken = true;
            drop();
            ctx.fireExceptionCaught(e);
        } finally {
            in.release();
        }
    }

    @SuppressWarnings("ReferenceEquality") // The same buffer that was lent, not one of equal content.
    private boolean isLent(ByteBuf in) {
        return in == lent;
    }

    private void consume(ChannelHandlerContext ctx, ByteBuf in) {
        ByteBuf current = frame;
        if (current != null) {
            int size = Math.min(in.readableBytes(), current.writableBytes());
            received += size;
            current.writeBytes(in, size);
            passOnIfFull(ctx, current);
            return;
        }
        length = (length << 8) | in.readUnsignedByte();
        lengthBytesRead++;
        if (lengthBytesRead == LENGTH_BYTES) {
            begin(ctx.alloc());
        }
    }

    private void begin(ByteBufAllocator allocator) {
        if (length < MIN_FRAME_BYTES || length > maxFrameBytes) {
            throw refused(length);
        }
        onFrameStart.accept(length);
        frame = allocator.directBuffer(length, length);
    }

    private WireException refused(int announced) {
        if (announced >>> 16 == TLS_ALERT) {
            return new WireException(
                    ErrorCategory.UNAUTHENTICATED,
                    peer + " uses TLS: set security.protocol=SSL or SASL_SSL, or connect to another listener",
                    null);
        }
        return new WireException(
                ErrorCategory.RETRY,
                peer + " announced a response of " + announced + " bytes; accepted: " + MIN_FRAME_BYTES + " to "
                        + maxFrameBytes + " (max frame size). Is this a Kafka listener of the right protocol?",
                null);
    }

    private void passOnIfFull(ChannelHandlerContext ctx, ByteBuf current) {
        if (!current.isWritable()) {
            frame = null;
            length = 0;
            lengthBytesRead = 0;
            ctx.fireChannelRead(current);
        }
    }

    private void drop() {
        ByteBuf current = frame;
        frame = null;
        lent = null;
        if (current != null) {
            current.release();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        drop();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        drop();
    }
}
