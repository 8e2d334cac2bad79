// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaDrift;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.BadPatternException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates a mirror's readiness on request and periodically. After a change of the settings or topics, the pause doubles from one
 * minute to 15: the effects of a change take time, and a quiet mirror should cost the source almost nothing. Confined to one thread,
 * except for {@link #summary}; blocks.
 */
public final class ReadinessJob {
    /** The interval of {@link #run}, which sends no request unless an evaluation is due. */
    public static final Duration TICK = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ReadinessJob.class);
    private static final long SHORTEST_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(15).toNanos();
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private final MirrorCalls calls;
    private final ReplicaDrift replicas;
    private ReadinessFacts evaluated = ReadinessFacts.NONE;
    private long evaluatedNanos;
    private long pauseNanos;
    private volatile ReadinessSummary summary = ReadinessSummary.NONE;

    public ReadinessJob(MirrorCalls calls, ReplicaDrift replicas) {
        this.calls = calls;
        this.replicas = replicas;
    }

    /** Returns the last result. Thread-safe; does not block. */
    public ReadinessSummary summary() {
        return summary;
    }

    /** Evaluates if that is due, and returns the time until the next call. */
    public Duration run() {
        ReadinessFacts facts =
                Calls.await(() -> calls.parts().topic().read(view -> ReadinessFacts.read(view, calls.mirror())));
        long ageNanos = calls.parts().nanos().getAsLong() - evaluatedNanos;
        if (facts.running().isEmpty()) {
            evaluated = ReadinessFacts.NONE;
            summary = ReadinessSummary.NONE;
        } else if (!facts.config().equals(evaluated.config())
                || ageNanos >= (facts.equals(evaluated) ? pauseNanos : SHORTEST_PAUSE_NANOS)) {
            pauseNanos = Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos);
            evaluate(facts, LIMIT);
        }
        return TICK;
    }

    /** Evaluates now, and writes the outcome before the request expires. */
    public void serve(RecordKey.Request key, DaemonRequest.ReadinessRequest request) {
        ReadinessFacts facts = calls.state().readOwn(view -> ReadinessFacts.read(view, calls.mirror()));
        long limitMs = Math.min(LIMIT.toMillis(), (request.expiresMs() - calls.nowMs()) / 4 * 3);
        if (limitMs > 0) {
            // The operator is likely to change the clusters next, which the state topic does not show.
            pauseNanos = SHORTEST_PAUSE_NANOS;
            calls.answer(
                    key,
                    new RecordValue.Outcome(
                            true,
                            "evaluated",
                            -1,
                            0,
                            ReadinessCodec.encode(evaluate(facts, Duration.ofMillis(limitMs)))));
        }
    }

    /** The items run concurrently, so that a request without a response delays only those that need it. */
    private Map<Precaution, ReadinessItem> evaluate(ReadinessFacts facts, Duration limit) {
        Reads reads = new Reads(calls, facts, limit);
        Map<Precaution, ReadinessItem> items = new EnumMap<>(Precaution.class);
        Calls.all(Precaution.ofCoordinator().stream()
                        .<Supplier<Map.Entry<Precaution, ReadinessItem>>>map(
                                item -> () -> Map.entry(item, guarded(item, reads)))
                        .toList())
                .forEach(entry -> items.put(entry.getKey(), entry.getValue()));
        if (!facts.equals(evaluated)) {
            pauseNanos = SHORTEST_PAUSE_NANOS;
        }
        evaluated = facts;
        evaluatedNanos = calls.parts().nanos().getAsLong();
        summary = new ReadinessSummary(true, words(items, Risk.Status.OPEN), words(items, Risk.Status.UNKNOWN));
        if (!facts.running().isEmpty() && MirrorSettings.usable(facts.config()).isPresent()) {
            new MarkReaders(reads).record();
        }
        return items;
    }

    private ReadinessItem guarded(Precaution item, Reads reads) {
        if (Precaution.dismissed(reads.facts.config()).contains(item)) {
            return ReadinessItem.of(Risk.ACCEPTED);
        }
        if (reads.facts.running().isEmpty()) {
            return ReadinessItem.of(Risk.NO_TOPICS);
        }
        if (MirrorSettings.usable(reads.facts.config()).isEmpty()) {
            return ReadinessItem.of(Risk.BAD_SETTINGS);
        }
        try {
            return rule(item, reads);
        } catch (MissingEvidenceException e) {
            return e.item();
        } catch (BadPatternException e) {
            return ReadinessItem.of(Risk.BAD_SETTINGS, List.of(), List.of(e.pattern()));
        } catch (RuntimeException e) {
            LOG.warn("mirror {}: failed to evaluate the readiness item {}", calls.mirror(), item.word(), e);
            return ReadinessItem.of(Risk.NOT_REPORTED);
        }
    }

    private ReadinessItem rule(Precaution item, Reads reads) {
        return switch (item) {
            case HEALTH, SOURCE, REHEARSAL, PERMISSIONS, STANDBY ->
                throw new IllegalArgumentException("the coordinator does not evaluate " + item.word());
            case TOPICS -> new ForgottenTopics(reads).item();
            case CONFIGS -> new ConfigRules(reads, replicas).configs();
            case ORDER -> new ConsistencyRules(reads).order();
            case ACLS -> new AclRules(reads).acls();
            case USERS -> new AccountRules(reads).users();
            case BROKER_SETTINGS -> new BrokerRules(reads).settings();
            case QUOTAS -> new AccountRules(reads).quotas();
            case AUTO_CREATE -> new ClusterRules(reads).autoCreation();
            case FAILBACK -> new ClusterRules(reads).failback();
            case SWITCHOVER -> new ClusterRules(reads).switchover();
            case DRILL -> new ClusterRules(reads).drill();
        };
    }

    private static List<String> words(Map<Precaution, ReadinessItem> items, Risk.Status status) {
        return items.entrySet().stream()
                .filter(entry -> entry.getValue().risk().status() == status)
                .map(entry -> entry.getKey().word())
                .toList();
    }
}
