// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Ledger.Position;
import io.kmirrord.it.claims.Ledger.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** A topic with an RPO limit. It is separate from a flow's other topics, whose writes must succeed during faults. Not thread-safe. */
final class LimitedTopic {
    private record Accepted(Written written, long sentNs, long acknowledgedNs) {}

    private final Flow flow;
    private final Duration limit;
    private final TopicPartition partition;
    private final List<Accepted> accepted = new ArrayList<>();
    private String enforcedBy = "";

    LimitedTopic(Flow flow) {
        this.flow = flow;
        this.limit = Duration.ofSeconds(flow.has(Option.RPO_ZERO) ? 0 : 5);
        this.partition = new TopicPartition(flow.name() + "-limited", 0);
    }

    void create() {
        answer(flow.source()
                .admin()
                .createTopics(List.of(new NewTopic(partition.topic(), Optional.of(1), Optional.empty())))
                .all());
    }

    /** Sets the limit for a new direction. Without faults, the topic must then accept writes. */
    void requireOpen() {
        String source = flow.source().name();
        if (!enforcedBy.equals(source)) {
            enforcedBy = source;
            String topic = flow.destination().local(partition.topic());
            int exitCode = flow.operator()
                    .run("rpo set", "--peer", source, "--topics", topic, "--max", limit.toSeconds() + "s", "--yes")
                    .exitCode();
            if (exitCode != 0) {
                flow.violation("rpo set exits with " + exitCode + " although nothing is broken");
            }
        }
        if (!Patience.until(Patience.RECOVERY, this::write)) {
            flow.violation("the RPO limit keeps the source closed although nothing is broken");
        }
    }

    /** Tries one write; returns whether it was acknowledged. */
    boolean write() {
        long sentNs = System.nanoTime();
        Optional<Written> written = flow.writers().tryOnce(flow.source(), partition);
        written.ifPresent(one -> accepted.add(new Accepted(one, sentNs, System.nanoTime())));
        return written.isPresent();
    }

    void writeUntilClosed() {
        if (!Patience.until(Patience.CLAIM, () -> !write())) {
            flow.violation("the source keeps accepting writes that its RPO limit forbids");
        }
    }

    /** Compares the bound in the report of a failover with the records that the destination lacks. */
    void checkBound(JsonNode report) {
        String key = "RPO limit " + limit.toSeconds() + " s";
        if (flow.has(Option.CONSISTENT) && report.path("details").has(key + ", plus the truncation")) {
            return;
        }
        if (!report.path("details").has(key)) {
            flow.violation("failover states no bound although the limit was in force");
        }
        Map<Position, String> present = flow.destination().records(IsolationLevel.READ_COMMITTED);
        List<Accepted> lost = accepted.stream()
                .filter(one ->
                        !one.written().value().equals(present.get(one.written().position())))
                .toList();
        flow.note("under the " + key + ", " + lost.size() + " of " + accepted.size() + " records were lost");
        if (!lost.isEmpty()
                && (limit.isZero()
                        || lost.get(lost.size() - 1).sentNs() - lost.get(0).acknowledgedNs() > limit.toNanos())) {
            flow.violation("failover has lost more than the " + key + " allows");
        }
    }
}
