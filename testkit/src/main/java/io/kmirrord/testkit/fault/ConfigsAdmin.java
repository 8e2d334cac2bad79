// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.fault;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;

/** An Admin client that only describes topic configs, for more topics than a test cluster can hold. Stateless. */
public final class ConfigsAdmin {
    /** About as many topics as fit into the response size limit of the product's clients. A larger request times out. */
    public static final int MAX_TOPICS = 20_000;

    private ConfigsAdmin() {}

    /** Returns a client for a function that returns the configs of a topic, or throws the error of the broker. */
    public static Admin of(Function<String, Map<String, String>> configs) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (!method.getName().equals("describeConfigs")) {
                throw new AssertionError("unexpected call: " + method);
            }
            Collection<?> resources = (Collection<?>) arguments[0];
            Map<ConfigResource, KafkaFuture<Config>> responses = new HashMap<>();
            resources.stream()
                    .map(ConfigResource.class::cast)
                    .forEach(resource -> responses.put(
                            resource,
                            KafkaFuture.completedFuture(resource.name())
                                    .thenApply(configs::apply)
                                    .thenApply(values -> response(values, resources.size()))));
            return new DescribeConfigsResult(responses) {};
        };
        return (Admin) Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler);
    }

    private static Config response(Map<String, String> values, int topics) {
        if (topics > MAX_TOPICS) {
            throw new TimeoutException("the response for " + topics + " topics is too large");
        }
        return new Config(values.entrySet().stream()
                .map(value -> new ConfigEntry(value.getKey(), value.getValue()))
                .toList());
    }
}
