// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import net.bytebuddy.asm.Advice;
import org.jspecify.annotations.Nullable;

/** Around {@code RLMCopyTask.copyLogSegment}, which uploads one segment to tiered storage; structured like {@link AppendAdvice}. */
final class UploadAdvice {
    private UploadAdvice() {}

    @Advice.OnMethodEnter(suppress = Throwable.class, skipOn = Advice.OnNonDefaultValue.class)
    static @Nullable RuntimeException enter(
            @Advice.Argument(0) Object log, @Advice.Argument(1) Object segment, @Advice.Argument(3) long end) {
        return Hooks.beforeUpload(log, segment, end);
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter @Nullable RuntimeException refusal) {
        if (refusal != null) {
            throw refusal;
        }
    }
}
