// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.Rehearsal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Distinguishes persistent faults from those caused by a restart or an election. Confined to one thread; time is an argument. */
final class FaultHistory {
    /** Kafka reports a dead broker after 9 s by default, and about twice as late if it was the active controller. */
    private static final long LASTING_NS = Duration.ofSeconds(30).toNanos();

    /** Every heartbeat repeats the faults. */
    private static final int MOST_FAULTS = 20;

    /** Has room for a grant, which names the bootstrap servers twice. */
    private static final int MOST_CHARACTERS = 1_000;

    private record Key(RehearsalReason reason, String subject, String mirror) {}

    private Map<Key, Long> sinceNs = Map.of();

    /** Records the failures of a rehearsal. A fault lasts if every rehearsal has had it since one that started at least 30 s earlier. */
    List<Rehearsal.Fault> next(List<Failed> failures, long startNs) {
        Map<Key, Long> present = new HashMap<>();
        List<Rehearsal.Fault> faults = new ArrayList<>();
        for (Failed failed : failures) {
            Key key = new Key(failed.reason(), failed.subject(), failed.mirror());
            long firstNs = sinceNs.getOrDefault(key, startNs);
            present.put(key, firstNs);
            faults.add(new Rehearsal.Fault(
                    failed.reason().name(),
                    failed.mirror(),
                    RecordSize.shortened(failed.text(), MOST_CHARACTERS),
                    startNs - firstNs >= LASTING_NS));
        }
        sinceNs = present;
        // A fault of one mirror is kept, or that mirror would look ready.
        return Stream.concat(
                        faults.stream().filter(fault -> fault.scope().isEmpty()).limit(MOST_FAULTS),
                        faults.stream().filter(fault -> !fault.scope().isEmpty()))
                .toList();
    }
}
