// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.HookFailures;
import io.kmirrord.bridge.kafka.HookTarget;
import io.kmirrord.bridge.wire.Response;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HooksTest {
    @AfterEach
    void uninstall() {
        Hooks.install(sharedServer -> {});
    }

    @Test
    void aFailureIsCountedForItsOwnHookAndNeverReachesTheBroker() {
        Map<String, Long> expected = counts();
        expected.merge("STABLE_OFFSET", 2L, Long::sum);
        expected.merge("CLEANER", 1L, Long::sum);
        Hooks.install((HookTarget) Proxy.newProxyInstance(
                HookTarget.class.getClassLoader(), new Class<?>[] {HookTarget.class}, (proxy, method, arguments) -> {
                    throw new NoSuchMethodError("injected");
                }));

        assertThat(Hooks.stableOffset("transaction", 7)).isEqualTo(7);
        assertThat(Hooks.stableOffset("transaction", 8)).isEqualTo(8);
        assertThat(Hooks.uncleanableOffset("log", 9)).isZero();

        assertThat(counts()).isEqualTo(expected);
    }

    private static Map<String, Long> counts() {
        return new HashMap<>(HookFailures.all().stream()
                .collect(Collectors.toMap(Response.HookCount::hook, Response.HookCount::failures)));
    }
}
