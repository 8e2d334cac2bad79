// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.ClientException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** Converts errors of Kafka's clients to errors of commands. Pure. */
final class ClientErrors {
    private ClientErrors() {}

    /** See {@link io.kmirrord.statetopic.cluster.Cluster.ErrorMapping}. */
    static RuntimeException of(String what, Throwable cause) {
        return switch (cause) {
            case InterruptedException _ -> new CliException(ExitCode.INTERNAL, "interrupted during " + what, cause);
            case TimeoutException _ -> CliError.OUT_OF_TIME.with(text(cause));
            default -> of(cause);
        };
    }

    /** Returns the exception to throw for the cause of a failed call. An unexpected cause is wrapped. */
    static RuntimeException of(Throwable cause) {
        return switch (cause) {
            case CliException refused -> refused;
            case StateTopicException failure -> of(failure);
            case ClientException failure -> of(failure);
            case AuthenticationException refused -> LoginProblems.of(refused);
            case AuthorizationException _ -> CliError.NOT_AUTHORIZED.with(text(cause));
            case ConfigException _ -> CliError.BAD_CLIENT_CONFIG.with(text(cause));
            case Throwable _
            when cause.getCause() instanceof ConfigException -> CliError.BAD_CLIENT_CONFIG.with(text(cause.getCause()));
            case KafkaException _ -> CliError.UNREACHABLE.with(text(cause));
            default -> new IllegalStateException("unexpected: " + cause, cause);
        };
    }

    private static CliException of(ClientException failure) {
        CliError error = switch (failure.kind()) {
            case UNAVAILABLE -> CliError.UNREACHABLE;
            case REJECTED -> CliError.LOGIN_REFUSED;
            case INVALID -> CliError.BAD_CLIENT_CONFIG;
        };
        return error.with(text(failure)).withRemedy(failure.remedy(CliException.CONFIG));
    }

    /** Returns the root cause of an exception. */
    static Throwable root(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static CliException of(StateTopicException failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ClientException local) {
                return of(local);
            }
            if (cause instanceof ConfigException) {
                return CliError.BAD_CLIENT_CONFIG.with(text(cause));
            }
            if (cause instanceof AuthenticationException refused) {
                return LoginProblems.of(refused);
            }
        }
        var error = switch (failure.reason()) {
            case NOT_FOUND, EMPTY -> CliError.STATE_TOPIC_MISSING;
            case FOREIGN_FORMAT -> CliError.FOREIGN_FORMAT;
            case WRONG_SETTINGS -> CliError.WRONG_STATE_TOPIC;
            case POLICY_VIOLATION -> CliError.TOPIC_POLICY;
            case NATIVE_MIRRORING -> CliError.NATIVE_MIRRORING;
            case LOGIN_REFUSED -> CliError.LOGIN_REFUSED;
            case NOT_AUTHORIZED -> CliError.NOT_AUTHORIZED;
            case LOST, FENCED -> CliError.STATE_TOPIC_LOST;
            case UNREACHABLE, CLOSED -> CliError.UNREACHABLE;
            case TIMEOUT -> CliError.OUT_OF_TIME;
            case NOT_EMPTY, INVALID -> CliError.IMPORT_REFUSED;
        };
        return error == CliError.LOGIN_REFUSED
                ? error.withRemedy(
                        "set security.protocol and the related SSL or SASL properties in {--command-config}",
                        text(failure))
                : error.with(text(failure));
    }

    private static String text(@Nullable Throwable cause) {
        return cause == null ? "" : String.valueOf(cause.getMessage());
    }
}
