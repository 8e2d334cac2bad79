// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.HelloState;
import io.kmirrord.bridge.wire.Response;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * The HELLO state of a node that the bridge does not support. It uses only names and reflection, because no broker member is certain to
 * exist. A value that cannot be read is reported as the one that raises an alert. Thread-safe.
 */
final class UnsupportedNode implements HelloState {
    private final Object sharedServer;
    private final FenceSearch fences;

    /** @param fencesRequired the setting; see {@link StartGuard} */
    UnsupportedNode(Object sharedServer, boolean fencesRequired) {
        this.sharedServer = sharedServer;
        this.fences = new FenceSearch(
                sharedServer, fencesRequired && isBroker(sharedServer) ? StartGuard.ofThisBroker() : null);
    }

    /** Unlike {@link #roles}, returns false if in doubt, because a dedicated controller must never be halted. */
    private static boolean isBroker(Object sharedServer) {
        try {
            return String.valueOf(call(call(sharedServer, "brokerConfig"), "processRoles"))
                    .toUpperCase(Locale.ROOT)
                    .contains(Response.Role.BROKER.name());
        } catch (ReflectiveOperationException e) {
            BridgeLog.LOG.error("cannot read the roles of this node, so it starts without enforcing fences", e);
            return false;
        }
    }

    void follow() {
        Thread thread = new Thread(fences, "kmirrord-bridge-publisher");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public String clusterId() {
        return text("clusterId", "unknown");
    }

    @Override
    public int nodeId() {
        return Integer.parseInt(text("nodeId", "-1"));
    }

    @Override
    public Set<Response.Role> roles() {
        Set<Response.Role> roles = EnumSet.noneOf(Response.Role.class);
        String configured;
        try {
            configured = String.valueOf(call(call(sharedServer, "brokerConfig"), "processRoles"));
        } catch (ReflectiveOperationException e) {
            return EnumSet.allOf(Response.Role.class);
        }
        for (Response.Role role : Response.Role.values()) {
            if (configured.toUpperCase(Locale.ROOT).contains(role.name())) {
                roles.add(role);
            }
        }
        return roles;
    }

    @Override
    public boolean fenceWanted() {
        return fences.wanted();
    }

    @Override
    public boolean fenceFollowed() {
        return false;
    }

    private String text(String method, String otherwise) {
        try {
            return String.valueOf(call(sharedServer, method));
        } catch (ReflectiveOperationException e) {
            BridgeLog.LOG.error("cannot read " + method + " of this node", e);
            return otherwise;
        }
    }

    /** Calls a method without arguments through any class that declares it publicly. */
    static Object call(Object target, String name) throws ReflectiveOperationException {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && method.getParameterCount() == 0
                        && !Modifier.isStatic(method.getModifiers())) {
                    method.setAccessible(true);
                    return invoke(method, target);
                }
            }
        }
        throw new NoSuchMethodException(target.getClass().getName() + "." + name);
    }

    private static Object invoke(Method method, Object target) throws ReflectiveOperationException {
        try {
            Object result = method.invoke(target);
            if (result == null) {
                throw new NoSuchFieldException(method + " returned null");
            }
            return result;
        } catch (InvocationTargetException e) {
            throw new ReflectiveOperationException(method + " failed", e);
        }
    }
}
