// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.RpoEvidence;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoProof;
import io.kmirrord.model.view.StateRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node's {@link RpoProof}s current, without waiting for the writes. Confined to one thread. */
final class ProofWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ProofWriter.class);

    private final RpoParts parts;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);

    ProofWriter(RpoParts parts) {
        this.parts = parts;
    }

    /** Starts a write if more partitions have met a pending limit. To be called repeatedly, which also retries a failed write. */
    void report(String mirror, Map<String, RpoLimit> limits, Confirmer confirmer) {
        if (!writing.isDone() || limits.values().stream().noneMatch(RpoLimit::pending)) {
            return;
        }
        RecordKey key = new RecordKey.RpoProof(mirror, parts.nodeId());
        Map<String, RpoProof.Topic> stored = Calls.await(() -> parts.topic().read(view -> view.get(key)))
                .map(proof -> ((RpoProof) proof).topics())
                .orElse(Map.of());
        Map<String, Set<Integer>> met = confirmer.witness().met();
        Map<UUID, Long> discontinuities = met.isEmpty()
                ? Map.of()
                : Calls.await(() -> parts.topic().read(view -> RpoEvidence.discontinuities(view, mirror)));
        Map<String, RpoProof.Topic> next = new HashMap<>();
        limits.forEach((topic, limit) -> {
            RpoProof.Topic before = stored.get(topic);
            if (before == null || before.attempt() != limit.attempt()) {
                before = new RpoProof.Topic(
                        limit.attempt(),
                        confirmer.partitionCount(topic),
                        List.of(),
                        discontinuities.getOrDefault(limit.topicId(), 0L));
            }
            Set<Integer> all = new TreeSet<>(before.met());
            all.addAll(met.getOrDefault(topic, Set.of()));
            if (!all.isEmpty() && before.partitions() > 0) {
                next.put(
                        topic,
                        new RpoProof.Topic(
                                limit.attempt(), before.partitions(), List.copyOf(all), before.discontinuities()));
            }
        });
        if (!next.equals(stored)) {
            writing = parts.writer()
                    .write(List.of(new StateRecord(key, new RpoProof(next))))
                    .exceptionally(problem -> {
                        LOG.warn(
                                "mirror {}: failed to record that its RPO limits are met; retrying: {}",
                                mirror,
                                problem.toString());
                        return null;
                    });
        }
    }
}
