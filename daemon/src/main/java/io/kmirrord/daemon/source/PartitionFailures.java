// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;

/** Maps errors of the bridge and of the source to failures of a partition. Pure. */
public final class PartitionFailures {
    /** The advice for the only request to a source that needs a permission on the cluster: OffsetsForLeaderEpoch. */
    public static final String OLD_SOURCE =
            Permission.CLUSTER_ACTION.onCluster().advice(Role.MIRROR) + ", as Kafka requires before 2.3";

    private PartitionFailures() {}

    /** Maps a rejection by the bridge. */
    public static Failure ofBridge(ErrorCode code, String what) {
        return new Failure(ofBridge(code), what);
    }

    private static FailureCode ofBridge(ErrorCode code) {
        return switch (code) {
            case NOT_FENCED, FENCE_MISMATCH, NOT_MONOTONIC -> FailureCode.FENCE_REFUSED;
            // The source's epochs match but the batch boundaries differ, so this is a different log.
            case NOT_BATCH_BOUNDARY -> FailureCode.TAIL_DIFFERS;
            case FOREIGN_WRITE, EPOCH_FALLING -> FailureCode.FOREIGN_WRITE;
            case TOO_LARGE, FRAME_TOO_LARGE -> FailureCode.RECORD_TOO_LARGE;
            case OLD_MESSAGE_FORMAT -> FailureCode.OLD_MESSAGE_FORMAT;
            case CORRUPT -> FailureCode.CORRUPT_DATA;
            case DISK_LOW -> FailureCode.DISK_LOW;
            case UPLOADED_DATA -> FailureCode.UPLOADED_DATA;
            case UPLOADS_PENDING -> FailureCode.TIERED_STORAGE;
            case STORAGE_ERROR -> FailureCode.STORAGE_ERROR;
            case REPLICA_NOT_IN_SYNC, TIMEOUT, BARRIER_PENDING, MOVING -> FailureCode.REPLICAS_LAG;
            case NOT_ENOUGH_REPLICAS, ABOVE_HIGH_WATERMARK -> FailureCode.NOT_ENOUGH_REPLICAS;
            // Retention or the cleaner may have passed the truncation offset since the log was described; the decision
            // is then made again.
            case OFFSET_MISMATCH, CUT_NOT_ALLOWED -> FailureCode.LOG_MOVED;
            case OVERLOADED, INTERNAL, NOT_LEADER, FENCED_LEADER_EPOCH, UNKNOWN_PARTITION, NOT_CONTROLLER ->
                FailureCode.BRIDGE_UNAVAILABLE;
            default -> FailureCode.BRIDGE_REFUSED;
        };
    }

    /** Maps an error code of the source; {@link Errors#NONE} means that the source was unreachable. */
    public static FailureCode ofSource(Errors error) {
        return switch (error) {
            case NONE -> FailureCode.SOURCE_UNREACHABLE;
            case CORRUPT_MESSAGE -> FailureCode.CORRUPT_DATA;
            case INCONSISTENT_TOPIC_ID, UNKNOWN_TOPIC_ID -> FailureCode.SOURCE_TOPIC_RECREATED;
            case INCONSISTENT_CLUSTER_ID -> FailureCode.SOURCE_OTHER_CLUSTER;
            case UNSUPPORTED_VERSION -> FailureCode.SOURCE_UNSUPPORTED;
            case UNSUPPORTED_FOR_MESSAGE_FORMAT -> FailureCode.OLD_MESSAGE_FORMAT;
            case TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED ->
                FailureCode.SOURCE_UNAUTHORIZED;
            case SASL_AUTHENTICATION_FAILED, ILLEGAL_SASL_STATE, UNSUPPORTED_SASL_MECHANISM ->
                FailureCode.SOURCE_UNAUTHENTICATED;
            default ->
                ErrorCategory.of(error) == ErrorCategory.FATAL
                        ? FailureCode.SOURCE_REFUSED
                        : FailureCode.SOURCE_UNREACHABLE;
        };
    }

    /** Returns the text of a source's error, with the grant if it is on the cluster. */
    public static String advised(Errors error, String text) {
        return error == Errors.CLUSTER_AUTHORIZATION_FAILED ? text + "; " + OLD_SOURCE : text;
    }

    /** Maps the failure of a source client. */
    public static Failure ofSource(WireException problem) {
        if (WireException.lacksIssuer(problem)) {
            return new Failure(FailureCode.SOURCE_UNAUTHENTICATED, String.valueOf(problem.getMessage()));
        }
        boolean own = problem.error() == Errors.NONE && problem.category() == ErrorCategory.FATAL;
        return new Failure(
                // A closed client or a defect, not a response of the source.
                own ? FailureCode.UNEXPECTED : ofSource(code(problem)), String.valueOf(problem.getMessage()));
    }

    /** Returns the error code for the failure of a source client. TLS has no code of its own, and counts as an authentication failure. */
    public static Errors code(WireException problem) {
        return problem.category() == ErrorCategory.UNAUTHENTICATED
                ? Errors.SASL_AUTHENTICATION_FAILED
                : problem.error();
    }

    /** Maps any failure of a future. */
    public static Failure of(Throwable problem) {
        Throwable cause = Problems.unwrap(problem);
        String text = String.valueOf(cause.getMessage());
        return switch (cause) {
            case BridgeException refusal -> ofBridge(refusal.code(), refusal.code() + ": " + text);
            case WireException wire -> ofSource(wire);
            // Thrown by CompletableFuture.orTimeout, without a message. It is only applied to source responses here.
            case TimeoutException _ ->
                new Failure(FailureCode.SOURCE_UNREACHABLE, "the source did not respond in time");
            default ->
                cause instanceof java.io.IOException
                        ? new Failure(FailureCode.BRIDGE_UNAVAILABLE, text)
                        : new Failure(FailureCode.UNEXPECTED, cause.toString());
        };
    }
}
