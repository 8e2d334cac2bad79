// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.view.RecoverySets;
import org.jspecify.annotations.Nullable;

/** Output of a rejected command on stdout with {@code -o json} or {@code yaml}. Immutable. */
public record ErrorReport(Body error) {

    /**
     * The error itself; {@code number} and {@code reason} as in docs/reference/codes.md, null if it has none.
     *
     * @param cause why a consistent failover was rejected, without names; null for other errors
     * @param recoverySets null unless its coordinator has listed sets
     */
    public record Body(
            @Nullable String number,
            int exitCode,
            String message,
            @Nullable String whatToDo,
            @Nullable String reason,
            @Nullable String cause,
            @Nullable RecoverySetsReport recoverySets) {}

    public static ErrorReport of(CliException failure) {
        var error = failure.error();
        return new ErrorReport(new Body(
                error == null ? null : error.number(),
                failure.exitCode(),
                failure.detail(),
                failure.remedy().isEmpty() ? null : failure.remedy(),
                failure.reason(),
                failure.recovery().map(facts -> facts.cause().text()).orElse(null),
                failure.recovery()
                        .filter(facts -> !facts.sets().equals(RecoverySets.NONE))
                        .map(facts -> RecoverySetsReport.of(facts.sets(), facts.nowMs()))
                        .orElse(null)));
    }

    /** An error without a number. */
    public static ErrorReport of(int exitCode, @Nullable String message, @Nullable String whatToDo) {
        return new ErrorReport(new Body(null, exitCode, String.valueOf(message), whatToDo, null, null, null));
    }
}
