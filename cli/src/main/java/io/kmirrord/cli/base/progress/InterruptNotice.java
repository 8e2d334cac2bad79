// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prints on Ctrl-C which work continues without the command. Stateless. */
public final class InterruptNotice {
    private static final Logger LOG = LoggerFactory.getLogger(InterruptNotice.class);

    private InterruptNotice() {}

    /**
     * Runs the wait.
     *
     * @param say prints the notice if the program exits meanwhile
     */
    public static <T> T during(Runnable say, Supplier<T> wait) {
        var hook = new Thread(say, "mirrorctl-interrupted");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return wait.get();
        } finally {
            remove(hook);
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            LOG.debug("The program ends, and the notice with it", e);
        }
    }
}
