// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.http;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.report.ErrorReport;
import java.util.Map;

/** An HTTP response, whose body is sent as JSON. Immutable. */
public record ApiResponse(int status, Object body, Map<String, String> headers) {
    public static ApiResponse ok(Object body) {
        return new ApiResponse(200, body, Map.of());
    }

    /** Returns the response to a failed request. */
    public static ApiResponse of(CliException failure) {
        int status = status(failure);
        Map<String, String> headers = switch (status) {
            case 401 ->
                Map.of("WWW-Authenticate", "Basic realm=\"kmirrord\", charset=\"UTF-8\", Bearer realm=\"kmirrord\"");
            case 429 ->
                Map.of(
                        "Retry-After",
                        failure.error() == CliError.API_BUSY
                                ? "1"
                                : failure.error() == CliError.API_THROTTLED ? "5" : "60");
            default -> Map.of();
        };
        return new ApiResponse(status, ErrorReport.of(failure), headers);
    }

    private static int status(CliException failure) {
        int byExitCode = switch (failure.exitCode()) {
            case ExitCode.USAGE -> 400;
            case ExitCode.REFUSED, ExitCode.LAGGING -> 409;
            // Kafka has denied the server's own principal, not the caller.
            case ExitCode.PERMISSION -> 502;
            case ExitCode.UNREACHABLE -> 503;
            case ExitCode.TIMEOUT -> 504;
            default -> 500;
        };
        CliError error = failure.error();
        return error == null
                ? byExitCode
                : switch (error) {
                    case NOT_AGREED, RESERVED_TOPIC -> 400;
                    case API_UNAUTHENTICATED -> 401;
                    case API_FORBIDDEN -> 403;
                    case API_NOT_FOUND, UNKNOWN_MIRROR -> 404;
                    case API_KEY_REUSED -> 422;
                    case API_BUSY, API_THROTTLED, STATE_QUOTA -> 429;
                    case CANNOT_SERVE -> 503;
                    default -> byExitCode;
                };
    }
}
