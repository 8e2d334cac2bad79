// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/**
 * Decides when this broker's leaders record their confirmed times in the metadata log, and learns from the controller's responses that
 * they still lead. Confined to one thread.
 */
public final class TimeReports {
    private static final int REPORTS_PER_LIMIT = 4;

    /** A broker renews one topic's time in this period on average, however many topics have a limit. */
    private static final long PAUSE_PER_RECORD_MS = 2_000;

    /** The metadata as this broker has it. */
    public interface Leaders {
        /** Returns whether this broker leads a partition in an epoch. */
        boolean leads(Uuid topicId, int partition, int leaderEpoch);
    }

    /** The active controller. */
    public interface Controller {
        /** Sends a request and blocks until this broker has the metadata of its response; returns whether both succeeded. */
        boolean put(Request.PutRpoTimes request);
    }

    private final RpoGate gate;
    private final Leaders leaders;
    private final Controller controller;
    private long pausedUntilMs = Long.MIN_VALUE;

    public TimeReports(RpoGate gate, Leaders leaders, Controller controller) {
        this.gate = gate;
        this.leaders = leaders;
        this.controller = controller;
    }

    /** Sends at most one request. To be called about once a second. */
    public void round() {
        long wallMs = gate.times().earliestWallMs();
        long nowMs = gate.nowMs();
        List<Request.ConfirmedTopic> reports = new ArrayList<>();
        Map<Admission, Long> reported = new HashMap<>();
        boolean releases = false;
        for (Map.Entry<Uuid, RpoGate.Limited> topic : gate.topics().entrySet()) {
            Uuid id = topic.getKey();
            Limit limit = topic.getValue().limit();
            Map<Integer, Admission> led = led(id, topic.getValue());
            releases |= limit.terms().releaseAfterMs() > 0 && !led.isEmpty();
            Map<Integer, Admission> due = due(id, limit, led, nowMs);
            Map<Integer, Integer> relapsed = relapsed(id, limit, led, nowMs);
            UUID topicId = new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
            if (reports.size() >= Limit.MAX_TOPICS) {
                break;
            }
            if (!relapsed.isEmpty()) {
                reports.add(new Request.ConfirmedTopic(topicId, limit.attempt(), -1, relapsed));
            } else if (!due.isEmpty()) {
                long oldestMs = due.values().stream()
                        .mapToLong(Admission::confirmedMs)
                        .min()
                        .orElseThrow();
                Map<Integer, Integer> epochs = new HashMap<>();
                due.forEach((partition, admission) -> {
                    epochs.put(partition, admission.leaderEpoch());
                    reported.put(admission, oldestMs);
                });
                reports.add(
                        new Request.ConfirmedTopic(topicId, limit.attempt(), Math.max(0, nowMs - oldestMs), epochs));
            }
        }
        if ((releases || !reports.isEmpty()) && controller.put(new Request.PutRpoTimes(wallMs, reports))) {
            pausedUntilMs = Math.max(pausedUntilMs, nowMs + PAUSE_PER_RECORD_MS * reports.size());
            reported.forEach(Admission::recorded);
            gate.topics().forEach((id, topic) -> led(id, topic).values().forEach(admission -> admission.ledAt(nowMs)));
        }
    }

    private Map<Integer, Admission> led(Uuid topicId, RpoGate.Limited topic) {
        Map<Integer, Admission> led = new HashMap<>(topic.partitions());
        led.entrySet()
                .removeIf(one ->
                        !leaders.leads(topicId, one.getKey(), one.getValue().leaderEpoch()));
        return led;
    }

    /** Returns the leader epochs of the partitions that met a pending limit earlier, and that enforcing it now would nearly close. */
    private Map<Integer, Integer> relapsed(Uuid topicId, Limit limit, Map<Integer, Admission> led, long nowMs) {
        Map<Integer, Integer> epochs = new HashMap<>();
        led.forEach((partition, admission) -> {
            if (limit.isPending()
                    && gate.times().has(topicId, partition)
                    && !admission.admits(nowMs, Limit.windowMs(limit.maxMs()) * 3 / 4)) {
                epochs.put(partition, admission.leaderEpoch());
            }
        });
        return epochs;
    }

    private Map<Integer, Admission> due(Uuid topicId, Limit limit, Map<Integer, Admission> led, long nowMs) {
        boolean inherits = limit.isEnforced() && RpoGate.inherits(limit);
        boolean needsFirst = inherits || (limit.isEnforced() && limit.terms().releaseAfterMs() > 0);
        boolean renews = inherits
                && nowMs >= pausedUntilMs
                && led.values().stream().anyMatch(one -> one.hasAdvanced(limit.maxMs() / REPORTS_PER_LIMIT));
        Map<Integer, Admission> due = new HashMap<>();
        led.forEach((partition, admission) -> {
            boolean first = limit.isPending()
                    ? admission.isMet() && admission.admits(nowMs, Limit.windowMs(limit.maxMs()) / 2)
                    : needsFirst && admission.hasBase();
            if ((first && !gate.times().has(topicId, partition)) || (renews && admission.hasAdvanced(0))) {
                due.put(partition, admission);
            }
        });
        return due;
    }
}
