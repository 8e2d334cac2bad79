// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication.check;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Checks the sizes in snappy data, either framed as snappy-java writes it for Kafka's clients (a 16-byte header, then size-prefixed blocks)
 * or unframed, as other clients write it. A decompressor allocates memory according to these sizes. Stateless.
 */
final class SnappyBlocks {
    private static final byte[] MAGIC = {-126, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
    private static final int HEAD_BYTES = 16;
    /** The format's maximum compression ratio: 3 bytes expand to at most 64. */
    private static final int MOST_RATIO = 22;

    private SnappyBlocks() {}

    /**
     * Checks all blocks.
     *
     * @throws IOException for an impossible size
     */
    static void check(ByteBuffer data) throws IOException {
        if (!framed(data)) {
            block(data);
            return;
        }
        data.position(data.position() + HEAD_BYTES);
        while (data.remaining() >= Integer.BYTES) {
            int size = data.getInt();
            if (size <= 0 || size > data.remaining()) {
                throw new IOException("snappy block of " + size + " bytes, " + data.remaining() + " are left");
            }
            ByteBuffer block = data.slice();
            block.limit(size);
            block(block);
            data.position(data.position() + size);
        }
    }

    private static boolean framed(ByteBuffer data) {
        if (data.remaining() < HEAD_BYTES) {
            return false;
        }
        byte[] head = new byte[MAGIC.length];
        data.duplicate().get(head);
        return Arrays.equals(head, MAGIC);
    }

    /** A block starts with its uncompressed size: 7 bits per byte, least significant first. */
    private static void block(ByteBuffer block) throws IOException {
        long size = 0;
        int compressed = block.remaining();
        for (int shift = 0; shift < 35 && block.hasRemaining(); shift += 7) {
            int next = block.get();
            size |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                if (size <= (long) compressed * MOST_RATIO) {
                    return;
                }
                throw new IOException(
                        "snappy block of " + compressed + " bytes that declares a decompressed size of " + size);
            }
        }
        throw new IOException("snappy block of " + compressed + " bytes without a size");
    }
}
