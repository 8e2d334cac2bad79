// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.model.view.RecoveryCause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transaction of each COMMIT marker in one log. A marker names only a producer id and epoch, which all transactions of a
 * producer share under transaction version 1. But a producer's markers are in the order of its transactions, so only the
 * transaction of the first marker is open to choice. It is accepted if exactly one choice fits every marker.
 *
 * <p>The rounds rarely exclude the neighbouring choice, so timestamps decide. A clock that is wrong by one commit interval would
 * favour that neighbour. A choice therefore also counts as fitting if any constant difference between the clocks explains it, and
 * such a rival leads to an older anchor, where irregular commit intervals expose the wrong choice.
 *
 * @param log name of the log, for messages
 * @param anchor markers below the ends of this round are not examined
 * @param ends the position that the log had reached in a round
 * @param replicated the newest round up to which the log has all markers
 * @param last the newest round of the history
 */
record Matching(String log, int anchor, IntToLongFunction ends, int replicated, int last) {
    /** By how much the clocks of the source's brokers may differ. Only transaction version 1 depends on it. */
    static final long CLOCK_DIFFERENCE_MS = 20;

    /** A COMMIT marker, with a position on the scale of {@code ends}. */
    record Marker(long producerId, short epoch, long atMs, long position) {}

    private record Producer(long id, short epoch) {}

    /**
     * A choice that fits the rounds. The log's clock must have been ahead of the coordinator's by at least {@code leastMs} at one
     * marker, and by at most {@code mostMs} at one marker.
     */
    private record Choice(int first, long leastMs, long mostMs) {
        private static final long ROUNDING_MS = 2;

        /** Holds for the right choice if the clocks agree, even if leaders changed. */
        boolean isPunctual() {
            return leastMs <= CLOCK_DIFFERENCE_MS && mostMs >= -CLOCK_DIFFERENCE_MS;
        }

        /** Holds for the right choice if no leader changed and no clock was adjusted, even if the clocks disagree. */
        boolean isSteady() {
            return leastMs <= mostMs + ROUNDING_MS;
        }
    }

    /**
     * Matches markers to transactions.
     *
     * @param listing the transactions that list this log and were not completed at the anchor, in order
     * @param markers all markers from the anchor on, in order
     * @return for each marker its transaction, or null if that is newer than the history
     */
    List<@Nullable Decided> match(List<Decided> listing, List<Marker> markers) throws NoRecoveryPoint {
        Map<Producer, List<Decided>> transactions = new HashMap<>();
        Map<Producer, List<Integer>> places = new HashMap<>();
        for (Decided one : listing) {
            Producer producer = new Producer(
                    one.transaction().producerId(), one.transaction().epoch());
            transactions.computeIfAbsent(producer, key -> new ArrayList<>()).add(one);
            places.computeIfAbsent(producer, key -> new ArrayList<>());
        }
        List<@Nullable Decided> matched = new ArrayList<>();
        for (Marker marker : markers) {
            places.computeIfAbsent(new Producer(marker.producerId(), marker.epoch()), key -> new ArrayList<>())
                    .add(matched.size());
            matched.add(null);
        }
        for (Map.Entry<Producer, List<Integer>> own : places.entrySet()) {
            List<Decided> candidates = transactions.getOrDefault(own.getKey(), List.of());
            int first = first(
                    own.getKey(),
                    candidates,
                    own.getValue().stream().map(markers::get).toList());
            for (int i = 0; i < own.getValue().size() && first + i < candidates.size(); i++) {
                matched.set(own.getValue().get(i), candidates.get(first + i));
            }
        }
        return matched;
    }

    private int first(Producer producer, List<Decided> transactions, List<Marker> markers) throws NoRecoveryPoint {
        int skippable = (int) transactions.stream()
                .takeWhile(one -> one.prepared() <= anchor + 1)
                .count();
        List<Choice> fitting = IntStream.rangeClosed(0, skippable)
                .mapToObj(first -> choice(first, transactions, markers))
                .flatMap(Optional::stream)
                .filter(choice -> choice.isPunctual() || choice.isSteady())
                .toList();
        List<Choice> punctual = fitting.stream().filter(Choice::isPunctual).toList();
        // At anchor 0 all evidence is available. It either measures the difference between the clocks, or the producer
        // commits so regularly that only their agreement can decide.
        if (fitting.size() == 1 && (anchor == 0 || !punctual.isEmpty())) {
            return fitting.get(0).first();
        }
        if (anchor == 0 && punctual.size() == 1 && punctual.get(0).isSteady()) {
            return punctual.get(0).first();
        }
        String markersOf = "the commit markers of "
                + (transactions.isEmpty()
                        ? "producer " + producer.id()
                        : "transactional id '"
                                + transactions.get(0).transaction().label() + "'")
                + " in " + log;
        throw new NoRecoveryPoint(
                RecoveryCause.MARKERS_UNMATCHED,
                punctual.size() < 2
                        ? markersOf
                                + " do not fit the source's transaction log. With transaction version 1, the clocks of the"
                                + " source's brokers must agree within " + CLOCK_DIFFERENCE_MS + " ms"
                        : markersOf
                                + " fit more than one of its transactions. With transaction version 1, a producer must"
                                + " sometimes leave " + 2 * CLOCK_DIFFERENCE_MS + " ms between two commits",
                true);
    }

    /** Assigns the markers to the transactions starting at {@code first}; empty if the rounds exclude that. */
    private Optional<Choice> choice(int first, List<Decided> transactions, List<Marker> markers) {
        int next = first + markers.size();
        if (next < transactions.size() && transactions.get(next).completed() <= replicated) {
            return Optional.empty();
        }
        long leastMs = Long.MIN_VALUE;
        long mostMs = Long.MAX_VALUE / 2;
        for (int i = 0; i < markers.size(); i++) {
            Marker marker = markers.get(i);
            if (first + i < transactions.size()) {
                Decided one = transactions.get(first + i);
                if (!isInRounds(one, marker)) {
                    return Optional.empty();
                }
                if (!one.transaction().ownEpoch()) {
                    leastMs = Math.max(leastMs, marker.atMs() - one.completedMs());
                    mostMs = Math.min(mostMs, marker.atMs() - one.preparedMs());
                }
            } else if (marker.position() < ends.applyAsLong(last - 1)) {
                return Optional.empty();
            } else if (!transactions.isEmpty()) {
                // The marker belongs to a transaction that was prepared after the last round.
                Decided newest = transactions.getLast();
                if (newest.transaction().ownEpoch()) {
                    return Optional.empty();
                }
                long notBeforeMs = newest.completed() == History.NEVER ? newest.preparedMs() : newest.completedMs();
                mostMs = Math.min(mostMs, marker.atMs() - notBeforeMs);
            }
        }
        return Optional.of(new Choice(first, leastMs, mostMs));
    }

    private boolean isInRounds(Decided one, Marker marker) {
        return marker.position() >= ends.applyAsLong(one.prepared() - 2)
                && (one.completed() == History.NEVER || marker.position() < ends.applyAsLong(one.completed()));
    }
}
