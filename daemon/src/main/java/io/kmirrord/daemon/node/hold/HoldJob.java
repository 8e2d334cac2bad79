// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.DaemonRequest.HoldRequest;
import io.kmirrord.model.view.HoldOutcome;
import io.kmirrord.model.view.RecordValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves one {@link HoldRequest}. Confined to one thread; blocks for one call at a time. */
final class HoldJob {
    /** Time reserved for writing the outcome before the request expires. */
    private static final long MARGIN_MS = 1_000;

    private static final int MOST_NAMED = 20;

    private final HoldCalls calls;
    private final HoldRequest request;

    private long offset = -1;
    /** Transactional ids that had to finish at the previous poll; null before the first one. */
    private @Nullable Set<String> awaited;

    HoldJob(HoldCalls calls, HoldRequest request) {
        this.calls = calls;
        this.request = request;
    }

    /** Returns the outcome, or nothing if it is to be called again shortly. */
    Optional<RecordValue.Outcome> poll(long nowMs) {
        try {
            Hold hold = Hold.parse(request.hold());
            if (offset < 0) {
                offset = calls.put(new Request.PutHold(request.topicIds(), hold, moved(hold), request.force()));
            }
            Response.Holds seen = calls.describe(request.topicIds());
            Optional<String> waiting = seen.viewOffset() < offset
                    ? Optional.of("the broker has not applied metadata offset " + offset + " yet")
                    : waiting(hold, seen);
            if (waiting.isEmpty()) {
                return Optional.of(done(hold, seen, nowMs));
            }
            return nowMs + MARGIN_MS < request.expiresMs()
                    ? Optional.empty()
                    : Optional.of(failed("timed out: " + waiting.get(), nowMs));
        } catch (NoAnswerException | IllegalArgumentException e) {
            return Optional.of(failed(String.valueOf(e.getMessage()), nowMs));
        }
    }

    /** The controller replaces the list with a forced release, and a failover has moved no clients. */
    private List<String> moved(Hold hold) {
        if (!hold.isOfFailover()) {
            return request.moved();
        }
        calls.catchUp();
        return calls.moved();
    }

    private Optional<String> waiting(Hold hold, Response.Holds seen) {
        if (!hold.isPending() || request.topicIds().isEmpty()) {
            return Optional.empty();
        }
        // The last marker of a transaction can be the one for its group offsets, so it is awaited until it is complete.
        Set<String> previous = awaited;
        Set<String> now = new TreeSet<>(seen.completing());
        if (previous != null) {
            now.retainAll(previous);
        }
        now.addAll(seen.transactions());
        awaited = now;
        if (!now.isEmpty()) {
            return Optional.of("these transactional ids have an open transaction: " + some(now));
        }
        if (hold.step() == Hold.Step.CLOSED) {
            return seen.unsettled().isEmpty() ? Optional.empty() : Optional.of(some(seen.unsettled()));
        }
        // A transaction that was admitted just before the hold shows only once the coordinator has logged it.
        return previous == null ? Optional.of("the transactions have been listed only once") : Optional.empty();
    }

    private static String some(Collection<String> all) {
        return all.stream().limit(MOST_NAMED).map(Printable::line).collect(Collectors.joining(", "))
                + (all.size() > MOST_NAMED ? ", and others" : "");
    }

    private RecordValue.Outcome done(Hold hold, Response.Holds seen, long nowMs) {
        if (hold.isPending()
                && !request.topicIds().stream()
                        .allMatch(id -> hold.equals(seen.holds().get(id)))) {
            return failed("the switchover was aborted, has expired, or was taken over by a later command", nowMs);
        }
        Map<String, String> details =
                request.topicIds().isEmpty() ? listing(seen).details() : Map.of();
        String message =
                hold.step() + " is in force for " + Plural.of(request.topicIds().size(), "topic");
        return new RecordValue.Outcome(true, message, request.nodeId(), nowMs, details);
    }

    private static HoldOutcome listing(Response.Holds seen) {
        Map<String, List<UUID>> holds = new HashMap<>();
        seen.holds().forEach((id, hold) -> {
            if (hold.step() != Hold.Step.RELEASED) {
                holds.computeIfAbsent(hold.toText(), text -> new ArrayList<>()).add(id);
            }
        });
        seen.holds().values().stream()
                .max(Comparator.comparingLong(Hold::attempt))
                .ifPresent(latest -> holds.putIfAbsent(latest.toText(), List.of()));
        return new HoldOutcome(holds, List.copyOf(seen.clientListeners()));
    }

    private RecordValue.Outcome failed(String why, long nowMs) {
        return new RecordValue.Outcome(false, why, request.nodeId(), nowMs, Map.of());
    }
}
