// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.Sizes;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Limits the data that a mirror's changes leave in the state topic, which every daemon and command holds in memory: replaced definitions
 * and desired states, history and pending verifications. The rate is a leaky bucket that drains one quota per day. It is derived from the
 * stored records, so all servers and commands share it. Immutable.
 *
 * @param quota in bytes
 * @param level bytes in the bucket
 * @param backlog bytes that wait for the daemons, whatever their age. The history has its own bound
 */
public record StateQuota(String mirror, long quota, long level, long backlog) {
    private static final long BASE_BYTES = 8_000_000;

    /** About twelve desired states. */
    private static final long BYTES_PER_TOPIC = 4_000;

    private static final int BACKLOG_QUOTAS = 3;
    private static final long DAY_MS = 86_400_000;

    /** A record from further in the future would not drain. */
    private static final long CLOCKS_MS = 3_600_000;

    /** The commands that no failover, planned move or return to replication depends on. */
    private static final Set<String> LIMITED = Set.of("start", "pause", "recover", DesiredStateVerb.DRILL.toString());

    /** Measures a mirror, which need not exist. */
    public static StateQuota of(StateView view, String mirror, long nowMs) {
        Map<String, StateView.DesiredTopic> topics = view.topics(mirror);
        NavigableMap<Long, Long> written = new TreeMap<>(Map.of(nowMs, 0L));
        long backlog = 0;
        for (StateRecord record : view.records()) {
            if (record.key() instanceof RecordKey.OfMirror key && key.mirror().equals(mirror)) {
                Optional<Long> pending = backlogTime(record, view.revision(mirror), topics);
                Optional<Long> time = pending.or(() -> historyTime(record));
                long bytes = time.isPresent() ? RecordSize.of(record) : 0;
                backlog += pending.isPresent() ? bytes : 0;
                time.filter(atMs -> atMs <= nowMs + CLOCKS_MS)
                        .ifPresent(atMs -> written.merge(Math.min(atMs, nowMs), bytes, Long::sum));
            }
        }
        long quota = BASE_BYTES + BYTES_PER_TOPIC * topics.size();
        double level = 0;
        long lastMs = written.firstKey();
        for (Map.Entry<Long, Long> one : written.entrySet()) {
            double drained = (double) quota * (one.getKey() - lastMs) / DAY_MS;
            // Capped, so that writes which the quota does not limit delay the others by a day at most.
            level = Math.min(1.5 * quota, Math.max(0, level - drained) + one.getValue());
            lastMs = one.getKey();
        }
        return new StateQuota(mirror, quota, (long) level, backlog);
    }

    private static Optional<Long> backlogTime(
            StateRecord record, int revision, Map<String, StateView.DesiredTopic> topics) {
        if (record.key() instanceof RecordKey.Mirror key && record.value() instanceof RecordValue.Mirror value) {
            return key.revision() < revision ? Optional.of(value.atMs()) : Optional.empty();
        }
        if (record.key() instanceof RecordKey.MirrorTopic key
                && record.value() instanceof RecordValue.MirrorTopic value) {
            // A deleted mirror's topics do not count, because their allowance was removed with them.
            return Optional.ofNullable(topics.get(key.topic()))
                    .filter(newest -> key.generation() < newest.generation()
                            || key.revision() < newest.desired().revision())
                    .map(newest -> value.atMs());
        }
        return record.value() instanceof DaemonRequest.VerifyRequest request
                ? Optional.of(request.atMs())
                : Optional.empty();
    }

    private static Optional<Long> historyTime(StateRecord record) {
        if (record.value() instanceof RecordValue.Operation operation) {
            return Optional.of(operation.atMs());
        }
        return record.key() instanceof RecordKey.OperationOutcome
                        && record.value() instanceof RecordValue.Outcome outcome
                ? Optional.of(outcome.atMs())
                : Optional.empty();
    }

    /** Returns whether the quota applies to a command's plan. {@link io.kmirrord.cli.mirror.DefinitionLimits} applies it to definitions. */
    public static boolean limits(String command, Plan plan) {
        boolean completesStop = command.equals("recover")
                && plan.records().stream()
                        .anyMatch(record -> record.value() instanceof RecordValue.MirrorTopic topic
                                && topic.desired() == Desired.STOPPED);
        return LIMITED.contains(command) && !plan.records().isEmpty() && !completesStop;
    }

    /** Throws STATE_QUOTA if an operator's change must wait. */
    public void require() {
        within(quota);
    }

    /** As {@link #require} with half of the quota, so that a mirror's team leaves room for the operators. */
    public void requireForTeam() {
        within(quota / 2);
    }

    /** As {@link #requireForTeam} with a reserve, so that a team can end what it has started with the last of its share. */
    public void requireWithReserve() {
        within(quota * 3 / 4);
    }

    /** Returns whether the recent changes exceed a team's share. */
    public boolean isUsedByTeam() {
        return level > quota / 2;
    }

    private void within(long limit) {
        if (backlog > BACKLOG_QUOTAS * limit) {
            throw CliError.STATE_QUOTA.with(
                    mirror,
                    "its replaced records and pending verifications take " + Sizes.text(backlog) + "; accepted: up to "
                            + Sizes.text(BACKLOG_QUOTAS * limit)
                            + ". The daemons remove replaced records after cleanup.delay.ms");
        }
        if (level > limit) {
            throw CliError.STATE_QUOTA.with(
                    mirror,
                    "its recent changes take " + Sizes.text(level) + "; accepted: " + Sizes.text(limit) + ", and "
                            + Sizes.text(quota) + " more per day. The next change is accepted in about "
                            + Durations.text((level - limit) * DAY_MS / quota + 1_000));
        }
    }
}
