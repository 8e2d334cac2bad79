// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class PartitionFailuresTest {
    @ParameterizedTest
    @CsvSource({
        "NONE, SOURCE_UNREACHABLE",
        "CORRUPT_MESSAGE, CORRUPT_DATA",
        "INCONSISTENT_TOPIC_ID, SOURCE_TOPIC_RECREATED",
        "UNKNOWN_TOPIC_ID, SOURCE_TOPIC_RECREATED",
        "INCONSISTENT_CLUSTER_ID, SOURCE_OTHER_CLUSTER",
        "TOPIC_AUTHORIZATION_FAILED, SOURCE_UNAUTHORIZED",
        "SASL_AUTHENTICATION_FAILED, SOURCE_UNAUTHENTICATED",
        "UNSUPPORTED_VERSION, SOURCE_UNSUPPORTED",
        "UNSUPPORTED_FOR_MESSAGE_FORMAT, OLD_MESSAGE_FORMAT",
        "INVALID_REQUEST, SOURCE_REFUSED",
        "NOT_LEADER_OR_FOLLOWER, SOURCE_UNREACHABLE",
        "UNKNOWN_SERVER_ERROR, SOURCE_UNREACHABLE",
    })
    void codesOfTheSource(Errors error, FailureCode code) {
        assertThat(PartitionFailures.ofSource(error)).isEqualTo(code);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"OFFSET_MISMATCH", "CUT_NOT_ALLOWED"})
    void theTruncationOfALogThatHasChangedIsDecidedAgain(ErrorCode refusal) {
        Failure failure = PartitionFailures.ofBridge(refusal, "the log starts at 7");
        assertThat(failure).isEqualTo(new Failure(FailureCode.LOG_MOVED, "the log starts at 7"));
        assertThat(failure.code().retryable()).isTrue();
    }

    @Test
    void aTruncationInsideABatchIndicatesADifferentLog() {
        assertThat(PartitionFailures.ofBridge(ErrorCode.NOT_BATCH_BOUNDARY, "inside 0")
                        .code())
                .isEqualTo(FailureCode.TAIL_DIFFERS);
    }

    @Test
    void aTokenEndpointThatIsDownIsNoUnreachableSource() {
        WireException down =
                WireException.withoutIssuer("HTTP status 503", null).withMessage("no broker responded");
        assertThat(PartitionFailures.of(down).code()).isEqualTo(FailureCode.SOURCE_UNAUTHENTICATED);
    }

    @Test
    void aTlsRejectionIsAnAuthenticationFailure() {
        WireException refused = new WireException(ErrorCategory.UNAUTHENTICATED, "unknown authority", null);
        assertThat(PartitionFailures.of(refused))
                .isEqualTo(new Failure(FailureCode.SOURCE_UNAUTHENTICATED, "unknown authority"));
        assertThat(PartitionFailures.code(refused)).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
    }

    @Test
    void theMessageOfAnErrorDoesNotDetermineItsCode() {
        WireException denied = new WireException(Errors.CLUSTER_AUTHORIZATION_FAILED, "METADATA of the cluster");
        assertThat(PartitionFailures.of(new CompletionException(denied)).code())
                .isEqualTo(FailureCode.SOURCE_UNAUTHORIZED);
        assertThat(PartitionFailures.of(WireException.found(Errors.INCONSISTENT_CLUSTER_ID, "another one")))
                .isEqualTo(new Failure(FailureCode.SOURCE_OTHER_CLUSTER, "another one"));
    }

    @Test
    void localErrorsAreNotAttributedToTheSource() {
        assertThat(PartitionFailures.of(new WireException(ErrorCategory.FATAL, "the client was closed", null)))
                .isEqualTo(new Failure(FailureCode.UNEXPECTED, "the client was closed"));
        assertThat(PartitionFailures.of(new WireException(ErrorCategory.RETRY, "no broker responded", null))
                        .code())
                .isEqualTo(FailureCode.SOURCE_UNREACHABLE);
    }

    /** The check before a mirror is created must not ask operators to report a java.util.concurrent.TimeoutException. */
    @Test
    void aSlowSourceIsNotReportedAsADefect() {
        assertThat(PartitionFailures.of(new CompletionException(new TimeoutException())))
                .isEqualTo(new Failure(FailureCode.SOURCE_UNREACHABLE, "the source did not respond in time"));
    }
}
