// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import org.jspecify.annotations.Nullable;

/** Advice that keeps the followers of mirror partitions from delaying other topics (decision 0020). The bodies are copied into the broker. */
final class FollowerAdvice {
    private FollowerAdvice() {}

    /** After {@code AbstractFetcherManager.getFetcherId}. */
    static final class FetcherId {
        private FetcherId() {}

        @Advice.OnMethodExit(suppress = Throwable.class)
        @SuppressWarnings("UnusedVariable") // assigning the parameter changes what the broker returns
        static void exit(
                @Advice.This Object manager,
                @Advice.Argument(0) Object partition,
                @Advice.Return(readOnly = false) int id) {
            id = Hooks.fetcherId(manager, partition, id);
        }
    }

    /** Around {@code Partition.truncateTo}; structured like {@link AppendAdvice}. */
    static final class Truncation {
        private Truncation() {}

        @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
        static @Nullable Object enter(
                @Advice.This Object partition, @Advice.Argument(0) long offset, @Advice.Argument(1) boolean future) {
            return future ? null : Hooks.beforeTruncation(partition, offset);
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Enter @Nullable Object result) throws Throwable {
            if (result instanceof Throwable failure) {
                throw failure;
            }
        }
    }
}
