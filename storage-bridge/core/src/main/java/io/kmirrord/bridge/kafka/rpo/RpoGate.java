// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Standing;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The RPO limits of the cluster, and the admission of the partitions that this broker leads. Thread-safe; one thread loads. */
public final class RpoGate {
    /** A lower limit would need too frequent writes to the metadata log. */
    private static final long LOWEST_INHERITED_MS = 20_000;

    record Limited(Limit limit, Map<Integer, Admission> partitions) {}

    /**
     * A leader's log.
     *
     * @param atMs read before {@code logEnd}
     * @param inTransaction whether a transaction is open; also read before {@code logEnd}
     * @param commonEnd the highest offset that the destination can share with it, by their leader epochs
     * @param hadTransactions searches the producer state for a transactional producer
     */
    record LeaderLog(
            int leaderEpoch,
            long atMs,
            boolean inTransaction,
            long logEnd,
            long commonEnd,
            BooleanSupplier hadTransactions) {}

    private final LongSupplier clockMs;
    private final InheritedTimes times;
    private volatile Map<Uuid, Limited> topics = Map.of();
    private volatile long highestAttempt;

    /** Creates a gate without limits. The clock must be monotonic. */
    public RpoGate(LongSupplier clockMs) {
        this(clockMs, System::currentTimeMillis);
    }

    RpoGate(LongSupplier clockMs, LongSupplier wallMs) {
        this.clockMs = clockMs;
        this.times = new InheritedTimes(clockMs, wallMs);
    }

    /** Takes the timestamp of the newest record of the metadata log, before the configs of the same image. */
    public void controllerAt(long timestampMs) {
        times.controllerAt(timestampMs);
    }

    /**
     * Applies the stored limits, and returns the topics whose limit is new or different.
     *
     * @param topicOfKey returns null for a config key that names no existing topic
     * @param problems receives one line per value that cannot be read
     */
    public Set<Uuid> load(
            Map<String, String> configs, Function<String, @Nullable Uuid> topicOfKey, List<String> problems) {
        Map<Uuid, Limited> next = new HashMap<>();
        Map<String, Limit> parsed = new HashMap<>();
        Set<Uuid> changed = new HashSet<>();
        configs.forEach((key, text) -> {
            Uuid topicId = key.startsWith(Limit.CONFIG_PREFIX) ? topicOfKey.apply(key) : null;
            if (topicId == null) {
                return;
            }
            Limit limit = parsed.computeIfAbsent(text, Limit::stored);
            if (limit.equals(Limit.UNREADABLE)) {
                problems.add("topic " + topicId + " rejects writes because its RPO limit '" + text
                        + "' cannot be read; run `mirrorctl rpo release " + limit.mirror() + " --force`");
            }
            if (limit.step() != Limit.Step.RELEASED) {
                Limited before = topics.get(topicId);
                next.put(
                        topicId,
                        new Limited(
                                limit,
                                before != null && before.limit().belongsTo(limit.mirror(), limit.destination())
                                        ? before.partitions()
                                        : new ConcurrentHashMap<>()));
                if (before == null || !before.limit().equals(limit)) {
                    changed.add(topicId);
                }
            }
        });
        highestAttempt =
                parsed.values().stream().mapToLong(Limit::attempt).max().orElse(0);
        Map<Uuid, Limited> previous = topics;
        times.load(configs, next.keySet());
        topics = next;
        // Never a success: the limit also ends with the fence of a failback, which truncates those records.
        previous.forEach((topicId, topic) -> {
            if (!next.containsKey(topicId)) {
                topic.partitions()
                        .values()
                        .forEach(admission -> admission.confirmed().abandon());
            }
        });
        return changed;
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns whether a topic has an enforced limit. Writes to other topics run no further code of this package. */
    public boolean enforces(Uuid topicId) {
        Limited topic = topics.get(topicId);
        return topic != null && topic.limit().isEnforced();
    }

    /** Returns whether a topic has an enforced limit of 0. */
    public boolean isSynchronous(Uuid topicId) {
        Limited topic = topics.get(topicId);
        return topic != null && topic.limit().isEnforced() && topic.limit().maxMs() == 0;
    }

    /** Returns the error message for a client's records; null if they are admitted. */
    public @Nullable String rejection(Uuid topicId, TopicPartition partition, int leaderEpoch) {
        Limited topic = topics.get(topicId);
        if (topic == null || !topic.limit().isEnforced()) {
            return null;
        }
        Limit limit = topic.limit();
        Admission admission = admission(topicId, topic, partition.partition(), leaderEpoch);
        if (admission.leaderEpoch() == leaderEpoch
                && (admission.isReleased() || admission.admits(nowMs(), Limit.windowMs(limit.maxMs())))) {
            return null;
        }
        return "topic '" + partition.topic() + "' has an RPO limit of " + limit.maxMs() / 1_000 + " s, and mirror '"
                + limit.mirror() + "' on cluster " + limit.destination()
                + " has not confirmed its records; retry. If this continues, run `mirrorctl list` on both clusters."
                + " Only if the mirror was not failed over, `kmirrord --release-rpo` ends the limit without a daemon or state topic";
    }

    Standing confirm(Confirmations from, ClientPrincipal principal, Position position, LeaderLog log) {
        Limited topic = topics.get(id(position.topicId()));
        if (topic == null || !topic.limit().belongsTo(from.mirror(), from.destination())) {
            return Standing.of(Status.NO_LIMIT);
        }
        Limit limit = topic.limit();
        if (!principal.isIn(limit::names)) {
            return Standing.of(Status.WRONG_PRINCIPAL);
        }
        Admission admission = admission(id(position.topicId()), topic, position.partition(), log.leaderEpoch());
        if (admission.leaderEpoch() != log.leaderEpoch()) {
            return Standing.of(Status.NOT_LEADER);
        }
        if (log.inTransaction()) {
            admission.sawTransaction(log.atMs());
        }
        boolean confirmed = false;
        if (position.offset() >= 0 && position.offset() <= log.commonEnd()) {
            long windowMs = Limit.windowMs(limit.maxMs());
            // A commit does not wait for the destination, so limit 0 cannot be proven while one is possible.
            confirmed = admission.confirm(position.offset(), log.atMs(), log.logEnd(), windowMs)
                    && (limit.maxMs() > 0 || admission.isFreeOfTransactions(windowMs));
            admission.confirmed().raise(position.offset());
        }
        boolean caughtUp = confirmed && admission.admits(nowMs(), Limit.windowMs(limit.maxMs()) / 2);
        if (caughtUp) {
            admission.resume(clockMs);
        }
        boolean transactional = limit.maxMs() == 0
                && !limit.isEnforced()
                && admission.hasTransactionalProducer(limit.attempt(), log.hadTransactions());
        admission.met(caughtUp && !transactional);
        // A deposed leader must not vouch for its successor, which may be about to release the limit.
        boolean vouches =
                admission.isPastRelease() && (limit.terms().releaseAfterMs() == 0 || admission.isSurelyLeader(nowMs()));
        return new Standing(
                confirmed && vouches ? Status.CONFIRMED : Status.UNCONFIRMED,
                limit.attempt(),
                limit.isEnforced(),
                transactional,
                admission.exposure(nowMs(), limit.maxMs()));
    }

    Exposure exposure(Uuid topicId, int partition, int leaderEpoch) {
        Limited topic = topics.get(topicId);
        return topic == null
                ? Exposure.NONE
                : admission(topicId, topic, partition, leaderEpoch)
                        .exposure(nowMs(), topic.limit().maxMs());
    }

    /** Fails the responses that wait under an earlier leader epoch of a partition. */
    public void epochChanged(Uuid topicId, int partition, int leaderEpoch) {
        admission(topicId, partition, leaderEpoch);
    }

    @Nullable
    Admission admission(Uuid topicId, int partition, int leaderEpoch) {
        Limited topic = topics.get(topicId);
        return topic == null ? null : admission(topicId, topic, partition, leaderEpoch);
    }

    /** Returns the admission of the newest leader epoch, after starting or ending its automatic release. */
    private Admission admission(Uuid topicId, Limited topic, int partition, int leaderEpoch) {
        Admission admission = newest(topicId, topic, partition, leaderEpoch);
        Limit limit = topic.limit();
        long windowMs = Limit.windowMs(limit.maxMs());
        if (!limit.isEnforced() || limit.terms().releaseAfterMs() == 0) {
            if (admission.isReleased()) {
                admission.resume(clockMs);
            }
        } else if (!admission.isReleased()
                && !admission.admits(nowMs(), windowMs)
                && (admission.hasBase() || times.has(topicId, partition))) {
            // Not a partition that was never confirmed: a failover cannot query one that the destination lacks.
            admission.releaseIfDue(nowMs(), windowMs, limit.terms().releaseAfterMs());
        }
        return admission;
    }

    private Admission newest(Uuid topicId, Limited topic, int partition, int leaderEpoch) {
        Admission before = topic.partitions().get(partition);
        if (before != null && before.leaderEpoch() >= leaderEpoch) {
            return before;
        }
        OptionalLong inheritedMs = inherits(topic.limit())
                ? times.of(topicId, partition, topic.limit().maxMs())
                : OptionalLong.empty();
        if (before != null) {
            before.confirmed().abandon();
        }
        return topic.partitions()
                .compute(
                        partition,
                        (key, present) -> present == null || present.leaderEpoch() < leaderEpoch
                                ? new Admission(leaderEpoch, nowMs(), inheritedMs)
                                : present);
    }

    void forEach(BiConsumer<Uuid, Limit> action) {
        topics.forEach((topicId, topic) -> action.accept(topicId, topic.limit()));
    }

    static boolean inherits(Limit limit) {
        return limit.terms().inherited() && limit.maxMs() >= LOWEST_INHERITED_MS;
    }

    Map<Uuid, Limited> topics() {
        return topics;
    }

    InheritedTimes times() {
        return times;
    }

    long highestAttempt() {
        return highestAttempt;
    }

    long nowMs() {
        return clockMs.getAsLong();
    }

    static Uuid id(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
