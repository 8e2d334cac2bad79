// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.junit;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.mirror.SocketDir;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;

/**
 * The processes of a test class, registered with {@code @RegisterExtension} in a static field: closed after the last test, newest first.
 * Their folder, {@code target/it/<test class>}, is removed when all tests passed; otherwise it is kept and its location printed. Only
 * the tasks of {@link #both} may use it concurrently.
 */
public final class Clusters
        implements BeforeAllCallback,
                AfterTestExecutionCallback,
                LifecycleMethodExecutionExceptionHandler,
                AfterAllCallback {
    /** The shared fixtures of this JVM that may be running. */
    private static final Set<SharedFixture<?>> RUNNING = ConcurrentHashMap.newKeySet();

    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();
    private final Set<SharedFixture<?>> shared = new HashSet<>();
    private Path dir = Path.of("target", "it", "no-test-class").toAbsolutePath();
    private boolean failed;
    private boolean ofTestClass;

    /** The folder of the test class, which exists while its tests run. */
    public Path dir() {
        return dir;
    }

    /** Starts the cluster in a folder named {@code name} below {@link #dir()}, to be closed after the tests. */
    public KafkaCluster start(String name, KafkaClusterBuilder builder) {
        if (ofTestClass) {
            closeShared(fixture -> !shared.contains(fixture), false);
        }
        return manage(builder.name(name).baseDir(dir.resolve(name)).start());
    }

    /** Runs two tasks that start processes concurrently, and combines their results. Both have ended when it returns or throws. */
    public <A, B, R> R both(Supplier<A> first, Supplier<B> second, BiFunction<A, B, R> combine) {
        Executor ownThread = task -> new Thread(task, "cluster-start").start();
        CompletableFuture<A> a = CompletableFuture.supplyAsync(first, ownThread);
        CompletableFuture<B> b = CompletableFuture.supplyAsync(second, ownThread);
        CompletableFuture.allOf(a, b).join();
        return combine.apply(a.join(), b.join());
    }

    /**
     * Returns a fixture that an earlier class left running, or starts it. Idle brokers cost CPU time, so it is closed as soon as a
     * class starts other processes without it. It is also closed after a class that used it failed.
     */
    public <T> T share(SharedFixture<T> fixture) {
        shared.add(fixture);
        closeShared(other -> !shared.contains(other), false);
        RUNNING.add(fixture);
        return fixture.get();
    }

    private static void closeShared(Predicate<SharedFixture<?>> selected, boolean failed) {
        for (SharedFixture<?> fixture : Set.copyOf(RUNNING)) {
            if (selected.test(fixture) && RUNNING.remove(fixture)) {
                fixture.close(failed);
            }
        }
    }

    /** A new folder for sockets below /tmp, since their paths must be short; removed after the tests. */
    public Path socketDir() {
        var sockets = SocketDir.temporary();
        manage(() -> delete(sockets));
        return sockets;
    }

    /** Closes {@code resource} after the tests. */
    public <T extends AutoCloseable> T manage(T resource) {
        opened.push(resource);
        return resource;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        failed = false;
        ofTestClass = true;
        open(context.getRequiredTestClass().getName());
        // JUnit closes the values of the root store after the last class.
        context.getRoot()
                .getStore(ExtensionContext.Namespace.create(Clusters.class))
                .<String, AutoCloseable>computeIfAbsent("shared", key -> () -> closeShared(fixture -> true, false));
    }

    void open(String folder) {
        dir = Path.of("target", "it", folder).toAbsolutePath();
        delete(dir);
        try {
            Files.createDirectories(dir);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + dir, e);
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        failed |= context.getExecutionException().isPresent();
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        failed = true;
        throw failure;
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        failed = true;
        throw failure;
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        failed = true;
        throw failure;
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        failed = true;
        throw failure;
    }

    @Override
    public void afterAll(ExtensionContext context) {
        try {
            close(failed);
        } finally {
            closeShared(fixture -> failed && shared.contains(fixture), true);
        }
    }

    void close(boolean keepFolder) {
        Exception first = null;
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                if (first == null) {
                    first = e;
                } else {
                    first.addSuppressed(e);
                }
            }
        }
        if (keepFolder || first != null) {
            System.err.println("Logs and data of the failed test: " + dir);
        } else {
            delete(dir);
        }
        if (first != null) {
            throw new IllegalStateException("cannot close the processes in " + dir, first);
        }
    }

    private static void delete(Path tree) {
        if (!Files.exists(tree)) {
            return;
        }
        try (var paths = Files.walk(tree)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + tree, e);
        }
    }
}
