// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;

/** Advice for the clients of a switchover or failover. The bodies are copied into the broker. */
final class ClientAdvice {
    private ClientAdvice() {}

    /** Before {@code KafkaApis.handle}. */
    static final class AnyRequest {
        private AnyRequest() {}

        @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.This Object apis, @Advice.Argument(0) Object request) {
            return Hooks.turnsAway(apis, request);
        }
    }

    /** Before {@code TransactionCoordinator.handleAddPartitionsToTransaction}. */
    static final class AddPartitions {
        private AddPartitions() {}

        @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(
                @Advice.Argument(0) String transactionalId,
                @Advice.Argument(3) Object partitions,
                @Advice.Argument(4) Object callback) {
            return Hooks.delaysTransaction(transactionalId, partitions, callback);
        }
    }

    /** Before {@code TransactionCoordinator.handleEndTransaction}. */
    static final class EndTransaction {
        private EndTransaction() {}

        // Assigning the parameter replaces the broker's callback.
        @Advice.OnMethodEnter(suppress = Throwable.class)
        @SuppressWarnings("UnusedVariable")
        static void enter(
                @Advice.Argument(0) String transactionalId,
                @Advice.Argument(1) long producerId,
                @Advice.Argument(3) Object result,
                @Advice.Argument(value = 5, readOnly = false, typing = Assigner.Typing.DYNAMIC) Object callback) {
            callback = Hooks.beforeEndTransaction(transactionalId, producerId, result, callback);
        }
    }

    /** After {@code GroupCoordinatorService.consumerGroupHeartbeat}. */
    static final class ConsumerHeartbeat {
        private ConsumerHeartbeat() {}

        @Advice.OnMethodExit(suppress = Throwable.class)
        @SuppressWarnings({"UnusedVariable", "ParameterName"
        }) // assigning the parameter changes what the broker returns
        static void exit(
                @Advice.Argument(1) Object request,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object response) {
            response = Hooks.consumerHeartbeat(request, response);
        }
    }
}
