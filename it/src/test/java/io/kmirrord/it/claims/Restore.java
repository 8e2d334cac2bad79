// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.claims.Ledger.Written;
import io.kmirrord.it.fixture.DiskSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Restores west from a snapshot, so that it writes other records at offsets of one flow that were already replicated. */
record Restore(Flow flow, Faults faults) {
    private static final int FORGOTTEN = 10;
    private static final int REWRITTEN = 25;
    private static final Set<String> DIVERGED = Set.of("SOURCE_DIVERGED", "SOURCE_LOST_DATA", "TAIL_DIFFERS");

    /** The state of the mirror while the source is restored and written to. */
    enum Meanwhile {
        PAUSED,
        CUT_OFF,
        RUNNING
    }

    static Meanwhile meanwhile(Step step) {
        return step.among(List.of(Meanwhile.values()));
    }

    /** Returns whether a new batch starts where the replicated ones end, so that an append would fit. */
    static boolean keepsBatchBoundaries(Step step) {
        return step.choice() / Meanwhile.values().length % 2 == 0;
    }

    /** The flows are all that use west: their producers must not carry sequence numbers across the restore. */
    void run(Step step, List<Flow> flows) {
        TopicPartition partition = flow.applications().first();
        for (Flow each : flows) {
            each.writers().finish();
        }
        DiskSnapshot snapshot = DiskSnapshot.take(faults.testbed().west());
        List<Position> forgotten =
                singly(partition, FORGOTTEN).stream().map(Written::position).toList();
        if (!Patience.until(Patience.RECOVERY, () -> isCaughtUp(partition))) {
            throw new AssertionError(
                    "Not replicated after the restart: " + flow.operator().describe());
        }
        switch (meanwhile(step)) {
            case PAUSED -> flow.operator().run("pause", "--topics", topic());
            case CUT_OFF -> faults.cutOffSource();
            case RUNNING -> {}
        }
        snapshot.restore();
        flows.forEach(each -> each.applications().restartProducers());
        // The destination has them, so they may only move to a salvage.
        flow.ledger().setAside((position, value) -> forgotten.contains(position));
        if (keepsBatchBoundaries(step)) {
            singly(partition, REWRITTEN);
        } else {
            flow.writers().burst(partition, REWRITTEN);
        }
        faults.repair();
        flow.operator().run("resume", "--timeout", "15s");
    }

    /** The operator wants the mirror to continue, and gives up the records that only the destination has. */
    void followAdvice() {
        TopicPartition partition = flow.applications().first();
        if (!Patience.until(
                Patience.RECOVERY, () -> isCaughtUp(partition) || !divergences().isEmpty())) {
            flow.violation("after the restore, the mirror neither fails nor advances: "
                    + flow.operator().describe());
        }
        List<String> codes = divergences();
        flow.note("the failure codes are " + codes);
        if (codes.contains("SOURCE_DIVERGED")) {
            flow.operator().run("config", "--set", "mirror.support.unclean.leader.election=true");
            flow.operator().run("recover");
        } else if (!codes.isEmpty()) {
            flow.operator().run("start", "--topics", topic(), "--overwrite-local");
        }
    }

    private String topic() {
        return flow.destination().local(flow.applications().first().topic());
    }

    private List<String> divergences() {
        return flow.operator().describe().path("topics").findValuesAsText("code").stream()
                .filter(DIVERGED::contains)
                .toList();
    }

    private boolean isCaughtUp(TopicPartition partition) {
        return flow.destination().offset(partition, OffsetSpec.latest())
                == flow.source().offset(partition, OffsetSpec.latest());
    }

    private List<Written> singly(TopicPartition partition, int count) {
        List<Written> records = new ArrayList<>();
        while (records.size() < count) {
            records.addAll(flow.writers().burst(partition, 1));
        }
        return records;
    }
}
