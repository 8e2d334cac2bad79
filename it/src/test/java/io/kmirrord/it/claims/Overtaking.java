// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Ledger.Written;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** A record of an {@link Option#ORDERED} mirror's second topic, which is replicated before the record that it depends on. */
record Overtaking(Flow flow, Written earlier, Written later) {
    /** Faults can keep the later record from arriving at all. */
    private static final Duration ARRIVAL = Duration.ofSeconds(5);

    /** Pauses the first topic and writes both records; returns empty without an order or a second topic. */
    static Optional<Overtaking> cause(Flow flow) {
        return flow.applications().partitions().stream()
                .filter(partition ->
                        flow.has(Option.ORDERED) && partition.topic().matches(".*-1(" + Writers.COMPACTED + ")?"))
                .findFirst()
                .map(second -> write(flow, flow.applications().first(), second));
    }

    private static Overtaking write(Flow flow, TopicPartition first, TopicPartition second) {
        flow.operator().run("pause", "--topics", flow.destination().local(first.topic()), "--timeout", "10s");
        Written earlier = flow.writers().burst(first, 1).get(0);
        Written later = flow.writers().burst(second, 1).get(0);
        flow.note("a record overtakes its predecessor: " + Patience.until(ARRIVAL, () -> isOnDestination(flow, later)));
        return new Overtaking(flow, earlier, later);
    }

    /** After a consistent failover. */
    void check() {
        if (isOnDestination(flow, later) && !isOnDestination(flow, earlier)) {
            flow.violation(
                    "failover keeps %s without its predecessor %s".formatted(later.position(), earlier.position()));
        }
    }

    private static boolean isOnDestination(Flow flow, Written written) {
        return written.value()
                .equals(flow.destination()
                        .records(IsolationLevel.READ_UNCOMMITTED)
                        .get(written.position()));
    }
}
