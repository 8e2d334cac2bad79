// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The catalogue of reasons. A finding's code selects the enum that defines its reason, because names such as LOG_MOVED and
 * INTERNAL_TOPIC occur in two of them. A reason of a later release gets the row of the finding itself, so an unknown reason for a
 * missing or unsynced item blocks planned moves. Pure.
 */
public final class Reasons {
    /** The reason of TOPIC_MISSING once discovery has ended, and only the history of the failover names the topic. */
    public static final String MISSING_AT_FAILOVER = "MISSING_AT_FAILOVER";

    /** Discovery skips these although the source is not known to have a topic that can be replicated. */
    private static final Set<String> NO_SUCH_TOPIC =
            Set.of(RefusalCode.NO_TOPIC.name(), RefusalCode.INTERNAL_TOPIC.name());

    /**
     * One row of the catalogue. Immutable.
     *
     * @param meaning a clause without names or figures
     * @param remedy a clause with the placeholders of {@link CommandTarget}. It is for a standby, and can discard an active cluster's writes
     */
    public record Row(MoveRule rule, String meaning, String remedy) {
        /** Returns the remedy with the name of a mirror. */
        public String remedyFor(String mirror) {
            return CommandTarget.of(mirror).fill(remedy);
        }
    }

    private Reasons() {}

    /** Returns the row of a finding with a stored reason, which can be empty or unknown. */
    public static Row of(FindingCode code, String reason) {
        Optional<Row> specific = switch (code) {
            case PARTITION_FAILED -> ofFailure(reason);
            case REHEARSAL_FAILED -> RehearsalReason.row(reason);
            case TOPIC_MISSING, DISCOVERY_STALE -> ofDiscovery(reason, MoveTable.of(code));
            case NOT_SYNCED ->
                NO_SUCH_TOPIC.contains(reason) ? ofDiscovery(reason, MoveRule.SURROUNDINGS) : ofSync(reason);
            default -> Optional.empty();
        };
        return specific.orElseGet(() -> new Row(MoveTable.of(code), code.meaning(), code.template()));
    }

    /** Returns the finding that reports a topic which discovery skips for a stored reason. */
    public static FindingCode ofSkippedTopic(String reason) {
        return NO_SUCH_TOPIC.contains(reason) ? FindingCode.NOT_SYNCED : FindingCode.TOPIC_MISSING;
    }

    private static Optional<Row> ofFailure(String reason) {
        return Stream.of(FailureCode.values())
                .filter(code -> code.name().equals(reason))
                .findFirst()
                .map(code -> new Row(MoveTable.of(code), code.meaning(), code.remedy()));
    }

    private static Optional<Row> ofDiscovery(String reason, MoveRule rule) {
        return RefusalCode.of(reason).map(code -> new Row(rule, code.meaning(), code.remedy()));
    }

    private static Optional<Row> ofSync(String reason) {
        return SyncReason.of(reason)
                .flatMap(known -> known.rule().map(rule -> new Row(rule, known.meaning(), known.remedy())));
    }
}
