// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import io.kmirrord.cli.base.cluster.Destination;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens the state topic at most once for a request and its operation. For one thread at a time. */
public final class LazyState implements AutoCloseable {
    private final Supplier<Destination> opening;
    private @Nullable Destination opened;

    public LazyState(Supplier<Destination> opening) {
        this.opening = opening;
    }

    public Destination get() {
        if (opened == null) {
            opened = opening.get();
        }
        return opened;
    }

    /** Passes the connection to an operation that outlives the request. */
    public LazyState handOver() {
        LazyState next = new LazyState(opening);
        next.opened = opened;
        opened = null;
        return next;
    }

    @Override
    public void close() {
        if (opened != null) {
            opened.close();
        }
    }
}
