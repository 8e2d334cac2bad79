// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.ControllerMembers.Outcome;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;

/**
 * Writes to the metadata log through the active controller. A decision runs on the controller's event thread, so that it sees all earlier
 * events, committed or not. Anything that it throws is caught, because an exception would count as a controller fault, and make the
 * controller resign or terminate. Thread-safe.
 */
final class ControllerEvents {
    /** Below Kafka's limit for one batch (QuorumController.MAX_RECORDS_PER_USER_OP is 10,000). */
    static final int MAX_RECORDS = 9_000;

    private static final long EVENT_DEADLINE_SECONDS = 20;
    private static final long ANSWER_DEADLINE_SECONDS = 30;

    private final BrokerNode node;
    private final ControllerMembers members;

    /** Decides which records to write; an empty list is a no-op. Must not block. */
    interface Decision {
        List<ApiMessageAndVersion> decide(QuorumController controller, MetadataVersion version) throws BridgeException;
    }

    ControllerEvents(BrokerNode node, ControllerMembers members) {
        this.node = node;
        this.members = members;
    }

    ControllerMembers members() {
        return members;
    }

    /**
     * Runs a decision, writes its records, and waits until they are committed.
     *
     * @return the offset of the metadata log at which the outcome is in force
     * @throws BridgeException from the decision, or {@link ErrorCode#NOT_CONTROLLER} or {@link ErrorCode#TIMEOUT}, after which the records
     *     may still be written
     */
    long write(String name, Decision decision) throws BridgeException {
        QuorumController controller = node.controller();
        if (controller.curClaimEpoch() < 0) {
            throw notActive(controller);
        }
        AtomicLong endOffset = new AtomicLong(-1);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(EVENT_DEADLINE_SECONDS);
        try {
            Optional<BridgeException> refusal = members.appendWriteEvent(
                            controller,
                            "kmirrord" + name,
                            deadline,
                            () -> outcome(name, controller, decision),
                            endOffset::set)
                    .get(ANSWER_DEADLINE_SECONDS, TimeUnit.SECONDS);
            if (refusal.isPresent()) {
                throw refusal.get();
            }
            return endOffset.get();
        } catch (ExecutionException e) {
            BridgeException refusal = Failures.toRefusal(name, e);
            throw refusal.code() == ErrorCode.NOT_CONTROLLER ? notActive(controller) : refusal;
        } catch (TimeoutException e) {
            throw new BridgeException(
                    ErrorCode.TIMEOUT,
                    name + " was not committed within " + ANSWER_DEADLINE_SECONDS
                            + " s and may still be committed; retry");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BridgeException(ErrorCode.TIMEOUT, name + " was interrupted and may still be written; retry");
        }
    }

    private Outcome<Optional<BridgeException>> outcome(String name, QuorumController controller, Decision decision) {
        try {
            List<ApiMessageAndVersion> records = decision.decide(controller, supportedVersion(controller));
            checkSize(name, records);
            return new Outcome<>(records, Optional.empty());
        } catch (Throwable e) {
            return new Outcome<>(List.of(), Optional.of(Failures.toRefusal(name, e)));
        }
    }

    /** As {@link #write}, but discards the records. */
    long validate(String name, Decision decision) throws BridgeException {
        return write(name, (controller, version) -> {
            checkSize(name, decision.decide(controller, version));
            return List.of();
        });
    }

    private static void checkSize(String name, List<ApiMessageAndVersion> records) throws BridgeException {
        if (records.size() > MAX_RECORDS) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    name + " would write " + records.size() + " records in one operation; accepted: up to "
                            + MAX_RECORDS);
        }
    }

    private MetadataVersion supportedVersion(QuorumController controller) throws BridgeException {
        Optional<MetadataVersion> version = members.metadataVersion(controller);
        if (version.isEmpty()
                || !node.line().metadataVersions().contains(version.get().version())) {
            throw new BridgeException(
                    ErrorCode.UNSUPPORTED_METADATA_VERSION,
                    "the cluster's metadata.version is "
                            + version.map(MetadataVersion::version).orElse("not set") + "; accepted by this bridge: "
                            + node.line().metadataVersions().stream().sorted().toList());
        }
        return version.get();
    }

    private BridgeException notActive(QuorumController controller) {
        OptionalInt active = members.latestController(controller);
        return new BridgeException(
                ErrorCode.NOT_CONTROLLER,
                active.orElse(-1),
                "node " + node.nodeId() + " is not the active controller; "
                        + (active.isPresent()
                                ? "send the request to node " + active.getAsInt()
                                : "no active controller is known; retry later"));
    }
}
