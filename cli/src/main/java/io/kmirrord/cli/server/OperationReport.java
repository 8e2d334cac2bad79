// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.base.report.Report;
import org.jspecify.annotations.Nullable;

/**
 * The state of an accepted request. Immutable.
 *
 * @param by the authenticated principal
 * @param at in UTC, when it was accepted
 * @param exitCode as {@code mirrorctl} would return it; null until it has ended
 * @param truncated whether lists or texts were shortened to be stored
 */
record OperationReport(
        String id,
        String url,
        String mirror,
        String verb,
        String by,
        String at,
        State state,
        @Nullable Integer exitCode,
        @Nullable JsonNode result,
        ErrorReport.@Nullable Body error,
        boolean truncated) {
    enum State {
        RUNNING,
        SUCCEEDED,
        /** Rejected, timed out or only partly done. */
        FAILED,
        /** It has no result, and no server reports that it is running it. */
        UNKNOWN
    }

    OperationReport ended(Object document) {
        int code = document instanceof Report report ? report.exitCode() : ExitCode.OK;
        return with(
                code == ExitCode.OK ? State.SUCCEEDED : State.FAILED, code, Json.MAPPER.valueToTree(document), null);
    }

    OperationReport failed(CliException failure) {
        return with(
                State.FAILED, failure.exitCode(), null, ErrorReport.of(failure).error());
    }

    OperationReport running() {
        return with(State.RUNNING, null, null, null);
    }

    OperationReport unknown() {
        return with(
                State.UNKNOWN,
                null,
                null,
                ErrorReport.of(CliError.API_RESULT_UNKNOWN.with(mirror)).error());
    }

    private OperationReport with(
            State next, @Nullable Integer code, @Nullable JsonNode document, ErrorReport.@Nullable Body failure) {
        return new OperationReport(id, url, mirror, verb, by, at, next, code, document, failure, false);
    }
}
