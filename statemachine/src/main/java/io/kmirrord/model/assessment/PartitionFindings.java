// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Derives the findings about individual partitions. Pure. */
final class PartitionFindings {

    /** A lag of this duration needs the operator's attention. */
    private static final long LAGGING_MS = 60_000;

    private PartitionFindings() {}

    /** Returns whether a daemon gets no response from the source, or every active partition failed for that reason. */
    static boolean isSourceUnreachable(List<PartitionEvidence> partitions) {
        List<PartitionEvidence> active =
                partitions.stream().filter(PartitionEvidence::isActive).toList();
        return !active.isEmpty()
                && (active.stream().anyMatch(PartitionEvidence::sourceUnreachable)
                        || active.stream().allMatch(PartitionFindings::failedByOutage));
    }

    private static boolean failedByOutage(PartitionEvidence partition) {
        Recorded recorded = partition.recorded();
        Failure failure = recorded == null ? null : recorded.failure();
        return failure != null && failure.code() == FailureCode.SOURCE_UNREACHABLE;
    }

    /** @param outage whether the source is unreachable, which explains missing confirmations */
    static List<Finding> of(List<PartitionEvidence> all, boolean outage) {
        List<Finding> findings = new ArrayList<>();
        add(findings, FindingCode.PARTITION_FAILED, all, one -> one.state() == StateName.FAILED);
        add(
                findings,
                FindingCode.NOT_IN_DESIRED_STATE,
                all,
                one -> one.state() != StateName.FAILED && !isAsDesired(one));
        List<PartitionEvidence> active =
                all.stream().filter(PartitionEvidence::isActive).toList();
        add(findings, FindingCode.REPLICA_DIFFERS, active, one -> one.local().differences() > 0);
        add(findings, FindingCode.UNVERIFIED, active, PartitionFindings::isUnverified);
        add(
                findings,
                FindingCode.UNDER_MIN_ISR,
                all,
                one -> one.state() != StateName.STOPPED && one.local().isUnderMinIsr());
        List<PartitionEvidence> working =
                active.stream().filter(PartitionFindings::isAsDesired).toList();
        add(findings, FindingCode.PAUSED, working, one -> one.desired() == Desired.PAUSED);
        add(findings, FindingCode.MIN_ISR_UNKNOWN, working, one -> one.local().isMinIsrUnknown());
        if (!outage) {
            add(findings, FindingCode.LAG_UNKNOWN, working, PartitionFindings::lacksConfirmation);
        }
        List<PartitionEvidence> lagging =
                active.stream().filter(PartitionFindings::isLagging).toList();
        if (!lagging.isEmpty()) {
            long mostMs =
                    lagging.stream().mapToLong(PartitionEvidence::lagMs).max().orElse(-1);
            findings.add(new Finding(FindingCode.LAGGING, "", lagging.size(), names(lagging), mostMs));
        }
        add(findings, FindingCode.YIELDING, lagging, PartitionFindings::isYielding);
        return findings;
    }

    private static boolean isAsDesired(PartitionEvidence partition) {
        // A stopped topic is an ordinary topic, which the operator may delete.
        return (partition.local().obstacle().isEmpty() || !partition.isActive())
                && partition.state().name().equals(partition.desired().name());
    }

    /** After a recover, a diverged partition is MIRRORING until its last batch has been compared. */
    private static boolean isUnverified(PartitionEvidence partition) {
        Recorded recorded = partition.recorded();
        return partition.local().unverified()
                || (recorded != null
                        && isAsDesired(partition)
                        && recorded.memory().continuity().proof() != null);
    }

    private static boolean lacksConfirmation(PartitionEvidence partition) {
        return partition.desired() == Desired.MIRRORING
                && (!partition.source().isCurrent() || partition.local().end() < 0);
    }

    /** A partition that has never caught up has no lag in time, however much is missing. */
    private static boolean isLagging(PartitionEvidence partition) {
        return partition.lagMs() < 0 ? Loss.lag(partition).lowerBound() > 0 : partition.lagMs() >= LAGGING_MS;
    }

    /** The last report of a daemon that has stopped replicating the partition does not explain the present lag. */
    private static boolean isYielding(PartitionEvidence partition) {
        return partition.yielding()
                && partition.desired() == Desired.MIRRORING
                && isAsDesired(partition)
                && partition.source().isCurrent();
    }

    private static void add(
            List<Finding> findings,
            FindingCode code,
            List<PartitionEvidence> among,
            Predicate<PartitionEvidence> test) {
        List<String> names = names(among.stream().filter(test).toList());
        if (!names.isEmpty()) {
            findings.add(Finding.of(code, names));
        }
    }

    private static List<String> names(List<PartitionEvidence> partitions) {
        return partitions.stream().map(PartitionEvidence::name).toList();
    }
}
