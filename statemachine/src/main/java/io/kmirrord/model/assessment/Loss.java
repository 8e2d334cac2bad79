// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Defines lag and loss. Both count offsets, so they include transaction markers and compacted records, but no offset gap. The lag is
 * what remains to be replicated. The loss is the lag plus the gaps: all that a failover leaves behind. Pure.
 */
public final class Loss {

    /** States in which the destination's log is known to be a prefix of the source's. */
    private static final Set<StateName> ALIGNED = EnumSet.of(
            StateName.MIRRORING,
            StateName.EPOCH_FENCING,
            StateName.PAUSING,
            StateName.PAUSED,
            StateName.STOPPING,
            StateName.STOPPED);

    private Loss() {}

    /**
     * Returns the offsets between two log ends. The result is exact only if the source's end was read live.
     *
     * @param destinationEnd -1 if unknown; the LMO for a stopped partition
     */
    public static Quantity lag(SourceEnd source, long destinationEnd) {
        if (source.offset() < 0) {
            return new Quantity.Unknown("an end offset on the source is unknown");
        }
        if (destinationEnd < 0) {
            return new Quantity.Unknown("an end offset on the destination is unknown");
        }
        Quantity lag = new Quantity.Exact(Math.max(0, source.offset() - destinationEnd), source.asOfMs());
        return switch (source.basis()) {
            case LIVE ->
                destinationEnd > source.offset()
                        ? lag.atLeast("a log on the destination is longer than on the source")
                        : lag;
            case CONFIRMED -> lag.atLeast("the source may have accepted writes since the daemons' last reports");
            case UNCONFIRMED -> lag.atLeast("the source has not confirmed every end offset recently");
        };
    }

    /** As {@link #lag(SourceEnd, long)}, without the offsets that the source has left unused. */
    public static Quantity lag(SourceEnd source, long destinationEnd, OffsetGaps unused) {
        if (destinationEnd < 0 || destinationEnd >= source.offset()) {
            return lag(source, destinationEnd);
        }
        // Zero would claim equal logs.
        long used = Math.max(1, unused.without(source.offset()) - unused.without(destinationEnd));
        return lag(source, source.offset() - used);
    }

    /** Returns the offsets of a partition that remain to be replicated. */
    public static Quantity lag(PartitionEvidence partition) {
        if (partition.local().deleted()) {
            return ofUnmirrored(partition.source());
        }
        Recorded recorded = partition.recorded();
        Position stop = recorded == null ? null : recorded.position();
        // The mark and client writes are above the LMO, and are not the source's.
        long end = stop == null ? partition.local().end() : stop.lmo();
        if (end < 0) {
            return lag(partition.source(), end);
        }
        OffsetGaps unused =
                recorded == null ? OffsetGaps.NONE : recorded.memory().offsetGaps();
        if (ALIGNED.contains(partition.state())) {
            return lag(partition.source(), gaps(partition).reached(end), unused);
        }
        long reached = Math.max(gaps(partition).reached(end), partition.source().logStart());
        return lag(partition.source(), reached, unused)
                .atLeast(partition.name() + " is " + partition.state() + " and may differ from the source");
    }

    /** Returns the offsets of a partition that a failover leaves behind, or has left behind. */
    public static Quantity of(PartitionEvidence partition) {
        Quantity lag = lag(partition);
        Recorded recorded = partition.recorded();
        long skipped = gaps(partition).offsets();
        if (recorded == null || skipped <= 0) {
            return lag;
        }
        long asOfMs = lag instanceof Quantity.Unknown
                ? recorded.sinceMs()
                : partition.source().asOfMs();
        return Quantity.sum(List.of(lag, new Quantity.Exact(skipped, asOfMs)), asOfMs);
    }

    /** Returns the offsets of a source partition that does not exist on the destination. */
    public static Quantity ofUnmirrored(SourceEnd source) {
        return source.logStart() < 0
                ? new Quantity.Unknown("the offsets of a topic that is not mirrored are unknown")
                : lag(source, source.logStart());
    }

    /** Returns the loss by topic, raised to what discovery last counted in the topics that the destination lacks. */
    public static Map<String, Quantity> withMissingTopics(Map<String, Quantity> byTopic, Evidence evidence) {
        RecordValue.SyncReport discovered = evidence.reports().get(Coordinated.DISCOVERY);
        if (discovered == null || evidence.coverage() instanceof Evidence.Listed) {
            return byTopic;
        }

        Map<String, Quantity> all = new TreeMap<>(byTopic);
        for (Skipped topic : discovered.skipped()) {
            Long offsets = topic.offsets();
            if (offsets != null && offsets >= 0) {
                all.merge(
                        topic.name(),
                        new Quantity.AtLeast(offsets, discovered.atMs(), "topic " + topic.name() + " is missing"),
                        (reported, counted) -> counted.lowerBound() > reported.lowerBound() ? counted : reported);
            }
        }
        return all;
    }

    private static Gaps gaps(PartitionEvidence partition) {
        Recorded recorded = partition.recorded();
        return recorded == null ? Gaps.NONE : recorded.memory().gaps();
    }
}
