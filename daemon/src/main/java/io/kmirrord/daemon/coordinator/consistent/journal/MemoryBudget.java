// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import java.util.Collection;

/**
 * Bounds one kind of state that a recording keeps of its source. Sizes approximate those in the journal, whose readers could
 * not use more anyway. Confined to one thread.
 */
final class MemoryBudget {
    /** The size of a transaction, a commit or an offset, without its names and lists. */
    static final int ENTRY_BYTES = 50;

    private final String content;
    private long bytes;

    /** @param content what is kept, for the message */
    MemoryBudget(String content) {
        this.content = content;
    }

    static long of(Round.Offset offset) {
        return ENTRY_BYTES + (long) offset.group().length() + offset.metadata().length();
    }

    static long of(Round.Transaction one) {
        long numbers = (long) one.partitions().size() + one.offsetLogs().size();
        return 2 * ENTRY_BYTES + numbers * Integer.BYTES + one.id().length() + of(one.outside());
    }

    static long of(Collection<String> names) {
        return names.stream().mapToLong(name -> ENTRY_BYTES + name.length()).sum();
    }

    /** @throws Discontinuity if the budget is exceeded */
    void add(long more) {
        bytes += more;
        if (bytes > Journal.MOST_BYTES_IN_MEMORY) {
            throw new Discontinuity("the source's " + content + " exceed " + (Journal.MOST_BYTES_IN_MEMORY >> 20)
                    + " MiB. If this persists, check the source for hanging transactions, or narrow the mirror's topics"
                    + " and groups.include");
        }
    }

    void remove(long less) {
        bytes -= less;
    }

    void clear() {
        bytes = 0;
    }
}
