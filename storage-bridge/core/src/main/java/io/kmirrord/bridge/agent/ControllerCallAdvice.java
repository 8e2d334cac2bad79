// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.jspecify.annotations.Nullable;

/**
 * Advice around {@code QuorumController.allocateProducerIds}. If the request carries a call from another node's bridge, that call is
 * executed instead. Kafka has already authorized CLUSTER_ACTION at this point. The bodies are copied into the broker.
 */
final class ControllerCallAdvice {
    private ControllerCallAdvice() {}

    @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
    static @Nullable Object enter(@Advice.Argument(1) Object request) {
        return Hooks.controllerCalled(request);
    }

    @Advice.OnMethodExit
    @SuppressWarnings({"UnusedVariable", "ParameterName"}) // assigning the parameter changes what the broker returns
    static void exit(
            @Advice.Enter @Nullable Object instead,
            @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) @Nullable Object answer) {
        if (instead != null) {
            answer = instead;
        }
    }
}
