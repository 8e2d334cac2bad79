// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.daemon.threads.TaskThread;
import io.kmirrord.model.view.DaemonRequest.RpoRequest;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoOutcome;
import io.kmirrord.model.view.RpoReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Writes the RPO limits of this cluster's topics, and watches them: a destination that is lost cannot raise an alert. */
public final class RpoSource {
    private static final Duration EVERY = Duration.ofSeconds(1);

    /** The interval while there are no limits. The request that sets one triggers a check. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    private final RpoParts parts;
    private final ControllerCalls bridge;
    private final AlarmWriter alarms;
    private volatile Map<String, Double> used = Map.of();
    private boolean hadLimits;

    public RpoSource(RpoParts parts, ControllerCalls bridge) {
        this.parts = parts;
        this.bridge = bridge;
        this.alarms = new AlarmWriter(parts, true);
    }

    /** Starts the thread, which ends with the dispatcher. Does not block. */
    public void start(NodeRequests requests) {
        TaskThread thread = new TaskThread("kmirrord-rpo-source", "RPO limits");
        TaskThread.Task watch = new TaskThread.Task("check of the local leaders", false, parts.backoff(), this::watch);
        thread.soon(watch);
        requests.serve(RpoRequest.class, thread, RpoParts.UNWRITTEN, (view, key, request) -> {
            AtomicLong offset = new AtomicLong(-1);
            long dueNs = System.nanoTime() + EVERY.toNanos();
            return () -> {
                thread.soon(watch);
                return poll(key.mirror(), request, offset, dueNs);
            };
        });
    }

    /** Returns the largest part of a limit that a local leader has used, by mirror. Thread-safe. */
    public Map<String, Double> used() {
        return used;
    }

    private Optional<RecordValue.Outcome> poll(String mirror, RpoRequest request, AtomicLong offset, long dueNs) {
        try {
            if (offset.get() < 0) {
                offset.set(put(request));
            }
            Response.RpoLimits seen = Calls.await(bridge::describeRpoLimits);
            if (seen.viewOffset() >= offset.get()) {
                Set<String> closed = closed(request, seen);
                // The wait paces a command that repeats the request until the topics are open.
                return !closed.isEmpty() && System.nanoTime() - dueNs < 0
                        ? Optional.empty()
                        : parts.done(
                                request.topicIds().isEmpty()
                                        ? listing(mirror, seen)
                                        : new RpoOutcome.Applied(closed).details());
            }
            return System.currentTimeMillis() < request.expiresMs()
                    ? Optional.empty()
                    : parts.failed(new TimeoutException("the broker has not applied metadata offset " + offset));
        } catch (NoAnswerException | IllegalArgumentException e) {
            return parts.failed(e);
        }
    }

    /** Returns the requested topics that a local leader rejects. Unlike the alarms, this includes a leader that was just elected. */
    private static Set<String> closed(RpoRequest request, Response.RpoLimits seen) {
        Set<String> names = new HashSet<>();
        for (Response.LimitedTopic topic : seen.topics()) {
            Limit limit = Limit.stored(topic.limit());
            if (limit.isEnforced()
                    && (topic.exposure().waitingMs() >= 0 || topic.exposure().exceeds(limit.maxMs()))
                    && request.topicIds().contains(topic.topicId())) {
                names.add(topic.name());
            }
        }
        return names;
    }

    /** Returns the metadata offset of the last write. */
    private long put(RpoRequest request) {
        Limit limit = Limit.parse(request.limit());
        Map<String, List<UUID>> values =
                limit.isEnforced() && limit.principals().isEmpty()
                        ? keepingPrincipals(limit, request.topicIds())
                        : Map.of(request.limit(), request.topicIds());
        return values.entrySet().stream()
                .mapToLong(one -> Calls.await(() -> bridge.putRpoLimit(one.getKey(), one.getValue()))
                        .metadataOffset())
                .max()
                .orElse(0);
    }

    /** While the link is down, the destination cannot learn its principals. */
    private Map<String, List<UUID>> keepingPrincipals(Limit limit, List<UUID> topicIds) {
        Map<UUID, Limit> present = new HashMap<>();
        describe()
                .orElseThrow(() -> new IllegalArgumentException("the broker is still starting"))
                .forEach(topic -> present.put(topic.topicId(), Limit.stored(topic.limit())));
        if (!present.keySet().containsAll(topicIds)) {
            throw new IllegalArgumentException("a concurrent command has released the RPO limit");
        }
        return topicIds.stream()
                .collect(Collectors.groupingBy(id -> limit.withPrincipals(
                                present.getOrDefault(id, limit).principals())
                        .toText()));
    }

    private static Map<String, String> listing(String mirror, Response.RpoLimits seen) {
        List<RpoOutcome.Limited> topics = new ArrayList<>();
        for (Response.LimitedTopic topic : seen.topics()) {
            Limit limit = Limit.stored(topic.limit());
            if (limit.mirror().equals(mirror)) {
                // Without attempts and principals, the limits of many commands fit into one record.
                Limit brief = new Limit(
                        0, limit.step(), limit.maxMs(), mirror, limit.destination(), List.of(), limit.terms());
                topics.add(new RpoOutcome.Limited(topic.topicId(), topic.name(), brief.toText()));
            }
        }
        return new RpoOutcome.Listed(seen.highestAttempt(), topics).details();
    }

    private Duration watch() {
        List<Response.LimitedTopic> topics = describe().orElse(null);
        if (topics == null) {
            return EVERY;
        }
        Map<String, Double> ratios = new HashMap<>();
        List<RpoReport.Alarm> found = new ArrayList<>();
        for (Response.LimitedTopic topic : topics) {
            Limit limit = Limit.stored(topic.limit());
            Exposure exposure = topic.exposure();
            String mirror = EnforcedLimits.mirror(limit);
            boolean exceeded = exposure.exceeds(limit.maxMs());
            boolean usedUp = exceeded || exposure.isReleased();
            if (limit.isEnforced() && (usedUp || exposure.ageMs() >= 0)) {
                ratios.merge(mirror, usedUp ? 1 : (double) exposure.ageMs() / Limit.windowMs(limit.maxMs()), Math::max);
                if (usedUp || exposure.nears(limit.maxMs())) {
                    found.add(new RpoReport.Alarm(mirror, topic.name(), exceeded, exposure.isReleased()));
                }
            }
        }
        used = Map.copyOf(ratios);
        alarms.report(found, EnforcedLimits.of(topics));
        Duration next = hadLimits || !topics.isEmpty() ? EVERY : IDLE;
        hadLimits = !topics.isEmpty();
        return next;
    }

    /** Returns nothing while a starting broker has not read the metadata log. */
    private Optional<List<Response.LimitedTopic>> describe() {
        try {
            return Optional.of(Calls.await(bridge::describeRpoLimits))
                    .filter(seen -> seen.viewOffset() >= 0)
                    .map(Response.RpoLimits::topics);
        } catch (NoAnswerException e) {
            if (e.reason() instanceof BridgeException refusal
                    && (refusal.code() == ErrorCode.UNSUPPORTED_VERSION
                            || refusal.code() == ErrorCode.UNSUPPORTED_BROKER)) {
                return Optional.of(List.of()); // such a bridge enforces no limit
            }
            used = Map.of();
            alarms.reportUnknown();
            throw e;
        }
    }
}
