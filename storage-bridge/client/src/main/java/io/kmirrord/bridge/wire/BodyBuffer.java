// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The buffer that a frame's body is read into. The record data stays in this buffer. */
public final class BodyBuffer {
    private final ByteBuffer buffer;
    private final Runnable onRelease;
    private final AtomicBoolean released = new AtomicBoolean();

    /**
     * Creates a body buffer.
     *
     * @param buffer with position 0, and the requested body length as its limit
     * @param onRelease reclaims the memory; called once, on the releasing thread
     */
    public BodyBuffer(ByteBuffer buffer, Runnable onRelease) {
        this.buffer = buffer;
        this.onRelease = onRelease;
    }

    public ByteBuffer buffer() {
        return buffer;
    }

    /** Releases the memory, after which the buffer must not be used. Callable from any thread; further calls are no-ops. */
    public void release() {
        if (released.compareAndSet(false, true)) {
            onRelease.run();
        }
    }

    /** An allocator of body buffers. */
    @FunctionalInterface
    public interface Source {

        /**
         * Returns a buffer, or null if no memory is available now. In that case, the frame stays unread in the socket.
         *
         * @param bytes 0 or more, already checked against the maximum frame size
         */
        @Nullable
        BodyBuffer take(int bytes);
    }

    /** Returns a heap buffer, which the garbage collector reclaims. */
    public static BodyBuffer onHeap(int bytes) {
        return new BodyBuffer(ByteBuffer.allocate(bytes), () -> {});
    }
}
