// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.junit;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Processes that consecutive test classes of one JVM share; see {@link Clusters#share}. A class that shares them uses topics, groups
 * and mirrors of its own, and leaves every process running. Not thread-safe.
 */
public final class SharedFixture<T> {
    private final String name;
    private final Function<Clusters, T> starter;
    private @Nullable Running<T> running;

    private record Running<T>(Clusters processes, T value) {}

    /**
     * Starts nothing yet.
     *
     * @param name of the fixture's folder
     * @param starter starts the processes; called again after they were closed
     */
    public SharedFixture(String name, Function<Clusters, T> starter) {
        this.name = name;
        this.starter = starter;
    }

    T get() {
        if (running == null) {
            Clusters processes = new Clusters();
            // Each start has its own folder: JVMs run concurrently, and the folder of a failure is kept.
            processes.open("shared-" + name + "-" + ProcessHandle.current().pid() + "-" + System.nanoTime());
            try {
                running = new Running<>(processes, starter.apply(processes));
            } catch (RuntimeException | AssertionError e) {
                processes.close(true);
                throw e;
            }
        }
        return running.value();
    }

    /** Closes the processes, if they run. Their folder is kept if {@code failed}. */
    void close(boolean failed) {
        Running<T> closing = running;
        running = null;
        if (closing != null) {
            closing.processes().close(failed);
        }
    }
}
