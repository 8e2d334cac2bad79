// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.view.HoldOutcome;
import io.kmirrord.model.view.RecordValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * The holds of a switchover's source. Immutable.
 *
 * @param holds those that are not released, by topic id
 * @param lastAttempt the highest attempt of any hold
 * @param listeners whose clients can be moved
 */
public record SourceHolds(Map<UUID, Hold> holds, long lastAttempt, Set<String> listeners) {
    /** A failover's attempt is in milliseconds, and no switchover is followed by a failover within this many. */
    private static final int LONGEST_STEP = 4_000;

    /** The holds of a cluster that has never had a state topic. */
    public static final SourceHolds NONE = new SourceHolds(Map.of(), 0, Set.of());

    /**
     * Reads the daemons' responses to a request without topics.
     *
     * @throws IllegalArgumentException if a response is malformed or incomplete
     */
    public static SourceHolds of(Collection<RecordValue.Outcome> responses) {
        Map<UUID, Hold> holds = new HashMap<>();
        Set<String> listeners = new TreeSet<>();
        LongSummaryStatistics attempts = new LongSummaryStatistics();
        for (RecordValue.Outcome response : responses) {
            HoldOutcome listed = HoldOutcome.of(response.details());
            listeners.addAll(listed.listeners());
            listed.holds().forEach((text, ids) -> {
                Hold hold = Hold.parse(text);
                attempts.accept(hold.attempt());
                ids.forEach(id -> holds.put(id, hold));
            });
        }
        return new SourceHolds(holds, attempts.getMax(), listeners);
    }

    /**
     * Returns an attempt above all earlier ones. It is not a time, because the hold of a later failover must outrank it whatever this
     * host's clock shows. The random step tells two concurrent commands apart.
     */
    public long nextAttempt() {
        return Math.max(0, lastAttempt) + ThreadLocalRandom.current().nextInt(1, LONGEST_STEP);
    }

    /** Returns the holds of a mirror's switchover, by topic id. */
    public Map<UUID, Hold> of(String mirror) {
        return holds.entrySet().stream()
                .filter(one -> one.getValue().mirror().equals(mirror)
                        && !one.getValue().isOfFailover())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the cluster to which a topic's switchover is committed. */
    Optional<String> committedTo(UUID topicId) {
        return Optional.ofNullable(holds.get(topicId))
                .filter(hold -> hold.step() == Hold.Step.COMMITTED && !hold.isOfFailover())
                .map(Hold::destination);
    }

    /**
     * Returns the clients to move, as a hold names them.
     *
     * @throws CliException BAD_CLIENTS
     */
    public List<String> clients(List<String> listenerNames, List<String> principals) {
        Set<String> clients = new TreeSet<>();
        for (String name : listenerNames) {
            String listener = name.toUpperCase(Locale.ROOT);
            if (!listeners.contains(listener)) {
                throw CliError.BAD_CLIENTS.with(
                        "listener '" + name + "'",
                        "accepted: the listeners that the source's brokers do not use themselves and that moves.allowed permits, which are: "
                                + Texts.some(listeners));
            }
            clients.add(listener);
        }
        for (String principal : principals) {
            if (!principal.matches("[^:\\s]+:.+") || principal.equals("User:ANONYMOUS") || principal.endsWith(":*")) {
                throw CliError.BAD_CLIENTS.with(
                        "principal '" + principal + "'",
                        "accepted: one authenticated principal as Kafka's ACLs name it, such as User:orders");
            }
            clients.add(principal);
        }
        int length = MovedList.toText(List.copyOf(clients)).length();
        if (length > MovedList.MAX_TEXT) {
            throw CliError.BAD_CLIENTS.with(
                    principals.size() + " principals",
                    "their names take " + length + " characters; accepted: up to " + MovedList.MAX_TEXT);
        }
        return List.copyOf(clients);
    }
}
