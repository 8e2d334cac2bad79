// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import org.jspecify.annotations.Nullable;

/** Advice for the disk floor of followers. The bodies are copied into the broker. */
final class DiskAdvice {
    private DiskAdvice() {}

    /** Around {@code Partition.appendRecordsToFollowerOrFutureReplica}. After an empty result, the fetcher keeps its offset. */
    static final class FollowerAppend {
        private FollowerAppend() {}

        @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
        @SuppressWarnings("UnusedVariable") // the local is an output
        static boolean enter(
                @Advice.This Object partition,
                @Advice.Argument(0) Object records,
                @Advice.Argument(1) boolean future,
                @Advice.Local("decision") @Nullable Object decision) {
            decision = future ? null : Hooks.beforeFollowerAppend(partition, records);
            return decision != null && !(decision instanceof Long);
        }

        @Advice.OnMethodExit(suppress = Throwable.class, onThrowable = Throwable.class)
        @SuppressWarnings("UnusedVariable") // assigning the parameter changes what the broker returns
        static void exit(
                @Advice.Local("decision") @Nullable Object decision,
                @Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) Object appended) {
            if (decision instanceof Long reserved) {
                Hooks.afterFollowerAppend(reserved);
            } else if (decision != null) {
                appended = decision;
            }
        }
    }

    /** After {@code RemoteLeaderEndPoint.shouldFollowerThrottle}. */
    static final class Throttle {
        private Throttle() {}

        @Advice.OnMethodExit(suppress = Throwable.class)
        @SuppressWarnings("UnusedVariable") // assigning the parameter changes what the broker returns
        static void exit(@Advice.Argument(2) Object partition, @Advice.Return(readOnly = false) boolean throttled) {
            throttled = throttled || Hooks.pausesFetch(partition);
        }
    }

    /** After {@code ReplicaManager.describeLogDirs}. */
    static final class Describe {
        private Describe() {}

        @Advice.OnMethodExit(suppress = Throwable.class)
        static void exit(
                @Advice.This Object replicaManager,
                @Advice.Argument(0) Object partitions,
                @Advice.Return Object results) {
            Hooks.logDirsDescribed(replicaManager, partitions, results);
        }
    }
}
