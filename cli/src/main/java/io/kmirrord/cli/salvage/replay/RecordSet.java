// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Records of one partition, by leader epoch and offset, at about one bit per offset. Not thread-safe. */
final class RecordSet {
    private static final int PAGE = 1 << 16;

    private record Page(int epoch, long number) {}

    private final Map<Page, BitSet> pages = new HashMap<>();

    void add(int epoch, long offset) {
        pages.computeIfAbsent(new Page(epoch, offset / PAGE), page -> new BitSet())
                .set((int) (offset % PAGE));
    }

    boolean isEmpty() {
        return pages.isEmpty();
    }

    boolean contains(int epoch, long offset) {
        BitSet page = pages.get(new Page(epoch, offset / PAGE));
        return page != null && page.get((int) (offset % PAGE));
    }
}
