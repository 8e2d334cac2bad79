// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.Nullable;

/**
 * The agent's entry point. It only waits for a class that only brokers and controllers load, because the JVM option that adds the agent
 * also reaches Kafka's command-line tools, which must not be affected (hazards.md#agent-in-kafka-tools).
 */
public final class BridgeAgent {
    private BridgeAgent() {}

    /**
     * Called by the JVM before {@code main}. Never throws: an exception would terminate the JVM.
     *
     * @param argument text after {@code =} of the {@code -javaagent} option
     */
    public static void premain(@Nullable String argument, Instrumentation instrumentation) {
        try {
            instrumentation.addTransformer(new NodeTrigger(argument == null ? "" : argument, instrumentation));
        } catch (Throwable t) {
            System.err.println("kmirrord storage bridge: not started; the JVM continues without it: " + t);
        }
    }
}
