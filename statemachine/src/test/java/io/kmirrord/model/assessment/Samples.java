// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evidence of a mirror without problems, for tests that change one part of it. */
final class Samples {

    static final long NOW_MS = 1_000_000;
    static final Coordinated COORDINATED = new Coordinated(
            600_000,
            Map.of("topics", new Coordinated.Round(4_000, 30_000), "groups", new Coordinated.Round(2_000, 10_000)));
    static final Evidence.NotListed NOT_LISTED = new Evidence.NotListed("the source was not queried");

    private Samples() {}

    static Recorded recorded(StateName state) {
        return recorded(state, Memory.beginning(null), null, null);
    }

    static Recorded recorded(StateName state, Memory memory, @Nullable Position stop, @Nullable Failure failure) {
        return new Recorded(new EffectId(1, 1, 1), state, "", state, memory, -1, stop, -1, -1, failure, 0, -1, 5);
    }

    static SourceEnd source(long offset, SourceEnd.Basis basis) {
        return new SourceEnd(0, offset, NOW_MS - 1_000, basis);
    }

    static PartitionEvidence.Local local(long end) {
        return new PartitionEvidence.Local(end, "", 3, 3, -1, 0);
    }

    static PartitionEvidence partition(Desired desired, @Nullable Recorded recorded, SourceEnd source, long end) {
        return new PartitionEvidence("orders", 0, desired, recorded, source, local(end), 0, false);
    }

    static PartitionEvidence mirroring(SourceEnd source, long end) {
        return partition(Desired.MIRRORING, recorded(StateName.MIRRORING), source, end);
    }

    static PartitionEvidence caughtUp() {
        return mirroring(source(100, SourceEnd.Basis.CONFIRMED), 100);
    }

    static Evidence evidence(PartitionEvidence... partitions) {
        return new Evidence(List.of(partitions), Map.of(), COORDINATED, List.of(), NOT_LISTED);
    }

    static Evidence reported(PartitionEvidence partition, Map<String, RecordValue.SyncReport> reports) {
        return new Evidence(List.of(partition), reports, COORDINATED, List.of(), NOT_LISTED);
    }

    /** Returns a report that names all of its items. */
    static RecordValue.SyncReport report(Skipped... items) {
        Map<String, Integer> counts = new HashMap<>();
        Stream.of(items).forEach(item -> counts.merge(item.reason(), 1, Integer::sum));
        return new RecordValue.SyncReport(List.of(items), counts, NOW_MS);
    }

    static Skipped skippedTopic(String name, RefusalCode reason) {
        return new Skipped("topic", name, reason.name(), "text");
    }

    static Evidence discovered(PartitionEvidence partition, Skipped... items) {
        return reported(partition, Map.of(Coordinated.DISCOVERY, report(items)));
    }

    static PartitionEvidence failed(FailureCode code) {
        Recorded failed = recorded(StateName.FAILED, Memory.beginning(null), null, new Failure(code, "detail"));
        return partition(Desired.MIRRORING, failed, source(100, SourceEnd.Basis.CONFIRMED), 100);
    }

    static PartitionEvidence stopped() {
        return partition(Desired.STOPPED, recorded(StateName.STOPPED), SourceEnd.UNKNOWN, 100);
    }

    static PartitionEvidence named(String topic, PartitionEvidence like) {
        return new PartitionEvidence(topic, 0, like.desired(), like.recorded(), like.source(), like.local(), 0, false);
    }
}
