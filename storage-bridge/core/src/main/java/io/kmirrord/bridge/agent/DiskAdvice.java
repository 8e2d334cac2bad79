// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;

/** After {@code ReplicaManager.describeLogDirs}. The body is copied into the broker. */
final class DiskAdvice {
    private DiskAdvice() {}

    @Advice.OnMethodExit(suppress = Throwable.class)
    static void exit(
            @Advice.This Object replicaManager, @Advice.Argument(0) Object partitions, @Advice.Return Object results) {
        Hooks.logDirsDescribed(replicaManager, partitions, results);
    }
}
