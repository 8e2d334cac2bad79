// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.wire.Fence;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Searches the metadata of an unsupported node for fences, which that node cannot enforce. Uses reflection only. Until it has a result, it
 * reports that fences exist.
 */
final class FenceSearch implements Runnable, InvocationHandler {
    private static final String PUBLISHER = "org.apache.kafka.image.publisher.MetadataPublisher";
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long GIVE_UP_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Object sharedServer;
    private final @Nullable StartGuard guard;
    private volatile boolean wanted = true;
    private boolean warned;

    /** @param guard null unless this node is a broker with {@code fences.required} */
    FenceSearch(Object sharedServer, @Nullable StartGuard guard) {
        this.sharedServer = sharedServer;
        this.guard = guard;
    }

    boolean wanted() {
        return wanted;
    }

    @Override
    public void run() {
        try {
            Object loader = loader();
            ClassLoader classes = sharedServer.getClass().getClassLoader();
            Class<?> publisher = Class.forName(PUBLISHER, false, classes);
            Object proxy = Proxy.newProxyInstance(classes, new Class<?>[] {publisher}, this);
            loader.getClass().getMethod("installPublishers", List.class).invoke(loader, List.of(proxy));
        } catch (ReflectiveOperationException | RuntimeException e) {
            BridgeLog.LOG.error("cannot determine whether the metadata contains fences; assuming that it does", e);
        }
    }

    private Object loader() throws ReflectiveOperationException {
        long deadline = System.nanoTime() + GIVE_UP_NANOS;
        while (true) {
            try {
                return UnsupportedNode.call(sharedServer, "loader");
            } catch (NoSuchFieldException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    /** Acts as the metadata publisher; never throws an exception to the loader. */
    @SuppressWarnings("ReferenceEquality") // This implements equals for the proxy.
    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "name", "toString" -> "KmirrordFenceSearch";
            case "hashCode" -> System.identityHashCode(this);
            case "equals" -> arguments != null && proxy == arguments[0];
            case "onMetadataUpdate" -> arguments == null ? null : read(arguments[1]);
            default -> null;
        };
    }

    private @Nullable Object read(Object image) {
        try {
            Object configs = UnsupportedNode.call(image, "configs");
            Map<?, ?> data = (Map<?, ?>) UnsupportedNode.call(configs, "resourceData");
            boolean any = false;
            for (Map.Entry<?, ?> resource : data.entrySet()) {
                any |= String.valueOf(resource.getKey()).contains("name='" + Fence.RESOURCE_NAME + "'")
                        && String.valueOf(resource.getValue()).contains(Fence.CONFIG_PREFIX);
            }
            wanted = any;
            if (guard != null && guard.isActive()) {
                guard.check(fenceConfigs(data), topicNames(image));
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            if (guard != null && guard.isActive() && !warned) {
                warned = true;
                BridgeLog.LOG.error("cannot read the fences, so this broker starts without enforcing them", e);
            }
            wanted = true;
        }
        return null;
    }

    private static Map<String, String> fenceConfigs(Map<?, ?> resources) throws ReflectiveOperationException {
        Map<String, String> configs = new HashMap<>();
        for (Map.Entry<?, ?> resource : resources.entrySet()) {
            if (String.valueOf(resource.getKey()).contains("type=BROKER, name='" + Fence.RESOURCE_NAME + "'")) {
                ((Map<?, ?>) UnsupportedNode.call(resource.getValue(), "data"))
                        .forEach((key, value) -> configs.put(String.valueOf(key), String.valueOf(value)));
            }
        }
        return configs;
    }

    private static Map<String, String> topicNames(Object image) throws ReflectiveOperationException {
        Map<String, String> names = new HashMap<>();
        Map<?, ?> topics = (Map<?, ?>) UnsupportedNode.call(UnsupportedNode.call(image, "topics"), "topicsById");
        for (Map.Entry<?, ?> topic : topics.entrySet()) {
            names.put(String.valueOf(topic.getKey()), String.valueOf(UnsupportedNode.call(topic.getValue(), "name")));
        }
        return names;
    }
}
