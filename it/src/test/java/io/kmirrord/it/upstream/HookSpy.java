// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.upstream;

import io.kmirrord.bridge.agent.Hooks;
import io.kmirrord.bridge.kafka.HookTarget;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Activates the agent in a JVM of Kafka's tests, and records the calls of its hooks. {@code -javaagent} alone would prove nothing: the
 * agent waits for a class that those tests do not load, and most hooks return immediately in a cluster without fences. Thread-safe.
 */
final class HookSpy implements InvocationHandler {
    private static final Map<String, String> UNRELATED_FENCE =
            Map.of("kmirrord.fence." + Uuid.randomUuid(), "v1;west;1;MIRRORING;-1;");

    private final Object hooks;
    private final Object fenceView;
    private final Field tableField;
    private final Object fencedTable;
    private final boolean falsified;
    private final SuiteReport.Writer report;
    private final Set<String> called = ConcurrentHashMap.newKeySet();

    private HookSpy(Object hooks, boolean falsified, SuiteReport.Writer report) throws ReflectiveOperationException {
        this.hooks = hooks;
        this.falsified = falsified;
        this.report = report;
        Object node = field(hooks.getClass(), "node").get(hooks);
        fenceView = field(node.getClass(), "fences").get(node);
        tableField = field(fenceView.getClass(), "table");
        Method read = tableField.getType().getDeclaredMethod("read", Map.class, List.class);
        read.setAccessible(true);
        // The list of problems is immutable, so a fence that cannot be read fails here.
        fencedTable = read.invoke(tableField.get(fenceView), UNRELATED_FENCE, List.of());
        tableField.set(fenceView, fencedTable);
    }

    /** Starts the bridge. If {@code falsified}, the hook for the last stable offset returns 0. */
    static void install(boolean falsified, SuiteReport.Writer report) throws ReflectiveOperationException {
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        Class.forName("kafka.server.KafkaRaftServer", false, loader);
        Field target = field(Hooks.class, "target");
        HookSpy spy = new HookSpy(target.get(null), falsified, report);
        target.set(null, Proxy.newProxyInstance(loader, new Class<?>[] {HookTarget.class}, spy));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String hook = method.getName();
        if (called.add(hook)) {
            report.hookCalled(hook);
        }
        if (falsified && hook.equals("stableOffset")) {
            return 0L;
        }
        // The metadata of a test's broker replaces the table.
        tableField.set(fenceView, fencedTable);
        try {
            return method.invoke(hooks, arguments);
        } catch (InvocationTargetException e) {
            report.hookFailed(hook, e.getTargetException());
            throw e.getTargetException();
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
