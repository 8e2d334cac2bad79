// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.site;

import io.kmirrord.cli.base.io.CliException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Removes processes and folders when the command ends, however it ends: processes first, newest first, then folders. {@link #close()} runs
 * at the end of the command or, on Ctrl-C and SIGTERM, in a shutdown hook. (After a SIGKILL the processes exit automatically, but the
 * folders remain.) Thread-safe.
 */
public final class Cleanup implements AutoCloseable {
    /** 128 + SIGINT, the shell convention. */
    private static final int INTERRUPTED = 130;

    private final Deque<AutoCloseable> processes = new ArrayDeque<>();
    private final Set<Path> folders = new LinkedHashSet<>();
    private final Thread hook = new Thread(this::end, "mirrorctl-cleanup");

    /** The command and the shutdown hooks close concurrently. None may remove a folder while another still stops its processes. */
    private final Object closing = new Object();

    private volatile boolean ending;

    public Cleanup() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Registers a process to be closed at the end. */
    public synchronized void process(AutoCloseable running) {
        processes.push(running);
    }

    /** Registers a folder to be removed at the end. */
    public synchronized void folder(Path folder) {
        folders.add(folder);
    }

    /** Returns the exception to throw for {@code failure}. During JVM shutdown, processes disappear while they are being waited for. */
    public RuntimeException explain(RuntimeException failure) {
        return ending ? new CliException(INTERRUPTED, "interrupted") : failure;
    }

    /** Excludes a folder from removal at the end, unless the JVM is shutting down. */
    public synchronized void keep(Path folder) {
        if (ending) {
            return;
        }
        folders.remove(folder);
    }

    /** Cancels the cleanup, so that all processes and folders remain. */
    public synchronized void leaveAll() {
        processes.clear();
        folders.clear();
    }

    @Override
    public void close() {
        closeAll();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is ending: the hook runs, and finds nothing left to do.
            hook.setName("mirrorctl-cleanup-late");
        }
    }

    private void end() {
        ending = true;
        closeAll();
    }

    private void closeAll() {
        var failures = new ArrayList<Exception>();
        synchronized (closing) {
            for (var running : taken()) {
                try {
                    running.close();
                } catch (Exception e) {
                    failures.add(e);
                }
            }
            for (var folder : takenFolders()) {
                try {
                    Trees.delete(folder);
                } catch (RuntimeException e) {
                    failures.add(e);
                }
            }
        }
        failures.forEach(failure -> System.err.println("mirrorctl: cleanup failed: " + failure));
    }

    private synchronized Iterable<AutoCloseable> taken() {
        var all = new ArrayList<>(processes);
        processes.clear();
        return all;
    }

    private synchronized Iterable<Path> takenFolders() {
        var all = new ArrayList<>(folders);
        folders.clear();
        return all;
    }
}
