// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the findings of a mirror mean for the moves. The switch over failure codes has no default, so a new code does not compile
 * without an entry. Pure.
 */
public final class MoveTable {
    /** The reasons of TOPIC_MISSING that do not end the replication of a topic. */
    private static final Map<String, MoveRule> REPLICATED = Map.of(
            RefusalCode.MORE_PARTITIONS_AT_DESTINATION.name(),
            MoveRule.WIDER,
            RefusalCode.DESTINATION_UNAUTHORIZED.name(),
            MoveRule.NOT_COMPARED,
            RefusalCode.DESTINATION_UNREADABLE.name(),
            MoveRule.NOT_COMPARED);

    /** A finding and its rule. The reason of PARTITION_FAILED is the failure code. Immutable. */
    public record Entry(Finding finding, MoveRule rule) {
        /** Returns the name that {@code --accept} takes. */
        public String name() {
            // Discovery and the partitions notice a widened topic at different times, and one name must accept both.
            if (rule == MoveRule.WIDER) {
                return FailureCode.SOURCE_PARTITION_MISSING.name();
            }
            return finding.code().namedBy() == Finding.Name.REASON
                    ? finding.reason()
                    : finding.code().name();
        }

        public Health severity() {
            return finding.severity();
        }

        /** Returns the group under which reports list it. */
        public Consequence consequence() {
            return finding.code() == FindingCode.RPO_EXCEEDED ? Consequence.SOURCE_CLOSED : rule.consequence();
        }

        /** Returns what happened, as a clause without names or figures. */
        public String meaning() {
            return rule == MoveRule.WIDER
                    ? FailureCode.SOURCE_PARTITION_MISSING.meaning()
                    : Reasons.of(finding.code(), finding.reason()).meaning();
        }
    }

    private MoveTable() {}

    /** Returns the rule of a finding whose reason or failure code has no rule of its own. */
    public static MoveRule of(FindingCode code) {
        return code.rule();
    }

    /** Returns the rule of the partitions that have failed with a code. */
    public static MoveRule of(FailureCode code) {
        return switch (code) {
            case SOURCE_TOPIC_RECREATED, DESTINATION_DELETED -> MoveRule.MISSING;
            case SOURCE_PARTITION_MISSING -> MoveRule.WIDER;
            case SOURCE_UNREACHABLE -> MoveRule.NO_SOURCE;
            case SOURCE_TOPIC_DELETED,
                    SOURCE_DIVERGED,
                    SOURCE_LOST_DATA,
                    SOURCE_UNSTABLE,
                    CUT_OVER_LIMIT,
                    CUT_TO_EMPTY,
                    TAIL_DIFFERS,
                    SALVAGE_FAILED,
                    FOREIGN_WRITE,
                    LONG_PAUSE,
                    UPLOADED_DATA,
                    LOG_MOVED,
                    ALREADY_OPEN -> MoveRule.DIVERGED;
            case SETTINGS_UNUSABLE,
                    SOURCE_PROFILE_UNUSABLE,
                    SOURCE_TOPIC_NOT_ALLOWED,
                    SOURCE_UNAUTHENTICATED,
                    SOURCE_UNAUTHORIZED,
                    SOURCE_UNSUPPORTED,
                    SOURCE_REFUSED,
                    SOURCE_OTHER_CLUSTER,
                    MIRROR_LOOP,
                    REVERSE_NOT_STOPPED,
                    POSITION_UNREADABLE,
                    REWIND_REJECTED,
                    REPLICAS_LAG,
                    CORRUPT_EPOCH,
                    CORRUPT_DATA,
                    UNSAFE_BATCH,
                    EPOCH_LIMIT,
                    STATE_ROLLED_BACK,
                    FENCE_REFUSED,
                    GENERATION_OVERTAKEN,
                    BRIDGE_REFUSED,
                    BRIDGE_UNAVAILABLE,
                    NOT_ENOUGH_REPLICAS,
                    STORAGE_ERROR,
                    RECORD_TOO_LARGE,
                    OLD_MESSAGE_FORMAT,
                    DISK_LOW,
                    GAP,
                    TIERED_STORAGE,
                    UNEXPECTED -> MoveRule.FAILED;
        };
    }

    /** Assesses a mirror for a move. Returns every finding, in order, with the failed partitions split by their code. */
    public static List<Entry> entries(Move move, Evidence all) {
        // Only a failback changes topics that were stopped earlier. Those that did stop stay, because they show a
        // stopped mirror.
        Evidence evidence = all.with(
                all.partitions().stream()
                        .filter(one -> move == Move.FAILBACK || one.isActive() || one.state() == StateName.STOPPED)
                        .toList(),
                all.coverage());
        // Stopped topics are not synced. A round that failed during the source's outage was for the mirror's other
        // topics.
        boolean unsynced =
                move == Move.FAILBACK && evidence.partitions().stream().noneMatch(PartitionEvidence::isActive);
        boolean lost = move == Move.FAILOVER && evidence.isSourceLost();
        return entries(evidence).stream()
                .filter(entry -> !(lost && repeatsOutage(entry.finding())))
                .filter(entry -> !(unsynced && entry.rule() == MoveRule.SYNC_FAILED))
                .toList();
    }

    /** A stop ends the partitions' reports of an outage, which otherwise keep these findings out of the assessment. */
    private static boolean repeatsOutage(Finding finding) {
        return SyncReason.OUTAGE.contains(finding.reason())
                || (finding.code().rule() == MoveRule.STALE && finding.scope().isEmpty());
    }

    /** Returns the findings of the whole assessment, in order, with the failed partitions split by their code. */
    public static List<Entry> entries(Evidence evidence) {
        return Assessment.of(evidence, 0).findings().stream()
                .flatMap(finding -> finding.code() == FindingCode.PARTITION_FAILED
                        ? failures(evidence)
                        : Stream.of(new Entry(finding, rule(finding, evidence))))
                .toList();
    }

    private static MoveRule rule(Finding finding, Evidence evidence) {
        MoveRule ifReplicated = REPLICATED.get(finding.reason());
        if (finding.code() == FindingCode.TOPIC_MISSING && ifReplicated != null) {
            // A topic that had the same problem when it was to start is not replicated at all.
            boolean repeated = evidence.partitions().stream().noneMatch(PartitionEvidence::isActive);
            Set<String> replicated = evidence.partitions().stream()
                    .filter(one -> repeated || one.isActive())
                    .map(PartitionEvidence::topic)
                    .collect(Collectors.toSet());
            return replicated.containsAll(finding.scope()) ? ifReplicated : MoveRule.MISSING;
        }
        return Reasons.of(finding.code(), finding.reason()).rule();
    }

    private static Stream<Entry> failures(Evidence evidence) {
        Map<FailureCode, List<String>> names = new EnumMap<>(FailureCode.class);
        for (PartitionEvidence partition : evidence.partitions()) {
            Recorded recorded = partition.recorded();
            if (recorded != null && recorded.state() == StateName.FAILED) {
                Failure failure = recorded.failure();
                names.computeIfAbsent(
                                failure == null ? FailureCode.UNEXPECTED : failure.code(), code -> new ArrayList<>())
                        .add(partition.name());
            }
        }
        return names.entrySet().stream()
                .map(one -> new Entry(
                        new Finding(
                                FindingCode.PARTITION_FAILED,
                                one.getKey().name(),
                                one.getValue().size(),
                                one.getValue(),
                                -1),
                        of(one.getKey())));
    }
}
