// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.jspecify.annotations.Nullable;

/**
 * Advice around {@code UnifiedLog.appendAsLeader} that gates appends. The enter advice decides, and suppresses any unexpected exception.
 * The exit advice throws or returns the result of the enter advice, and suppresses nothing. The bodies are copied into the broker.
 */
final class AppendAdvice {
    private AppendAdvice() {}

    @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
    static @Nullable Object enter(
            @Advice.This Object log,
            @Advice.Argument(0) Object records,
            @Advice.Argument(1) int leaderEpoch,
            @Advice.Argument(2) Object origin) {
        return Hooks.beforeAppend(log, records, leaderEpoch, origin);
    }

    @Advice.OnMethodExit
    @SuppressWarnings({"UnusedVariable", "ParameterName"}) // assigning the parameter changes what the broker returns
    static void exit(
            @Advice.Enter @Nullable Object instead,
            @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) @Nullable Object appended) {
        if (instead instanceof RuntimeException refusal) {
            throw refusal;
        }
        if (instead != null) {
            appended = instead;
        }
    }
}
