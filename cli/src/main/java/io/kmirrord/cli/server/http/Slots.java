// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Limits concurrent work, in total and for each holder, without queueing. Thread-safe. */
public final class Slots {
    private final int total;
    private final int each;
    private final List<String> holders = new ArrayList<>();

    public Slots(int total, int each) {
        this.total = total;
        this.each = each;
    }

    /** Returns whether the holder got a slot, which it must then release. */
    public synchronized boolean take(String holder) {
        return holders.size() < total && Collections.frequency(holders, holder) < each && holders.add(holder);
    }

    public synchronized void release(String holder) {
        holders.remove(holder);
    }

    /** Returns the error for work that got no slot. */
    public CliException exhausted(String work, String holder) {
        return CliError.API_BUSY.with(total + " concurrent " + work + ", and " + each + " per " + holder);
    }
}
