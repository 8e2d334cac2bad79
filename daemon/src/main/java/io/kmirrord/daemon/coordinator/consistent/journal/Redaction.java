// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.consistent.plan.Round;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Commit;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Round.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Keeps the names of unrelated applications and topics out of one recording. Their transactions and commits stay, without
 * names: a producer's next transaction may use the mirror, and its markers are then matched by their order. Confined to one
 * thread.
 */
final class Redaction {
    private static final int MOST_PRODUCERS = 100_000;

    /** Never stored, so a reader cannot test a guessed id. */
    private final UUID salt = UUID.randomUUID();

    private final Predicate<String> synced;
    /** Producers that wrote to the mirror's partitions or consumed from them, least recently seen first. */
    private final Set<Long> related = new LinkedHashSet<>();

    /** @param synced the mirror's groups */
    Redaction(Predicate<String> synced) {
        this.synced = synced;
    }

    /**
     * Returns a round without a base as it is stored.
     *
     * @param consuming producers whose open transaction has an offset in the mirror's partitions
     */
    Round of(Round round, Collection<Long> consuming) {
        consuming.forEach(this::relate);
        round.prepared().stream().filter(one -> !one.partitions().isEmpty()).forEach(one -> relate(one.producerId()));
        round.commits().stream().filter(one -> !one.offsets().isEmpty()).forEach(one -> relate(one.producerId()));
        return new Round(
                round.atMs(),
                round.floors(),
                of(round.prepared()),
                round.completed(),
                round.commits().stream().map(this::of).toList(),
                round.ends(),
                null);
    }

    private void relate(long producerId) {
        related.remove(producerId);
        related.add(producerId);
        if (related.size() > MOST_PRODUCERS) {
            related.remove(related.iterator().next());
        }
    }

    /** Returns transactions of earlier rounds as they are stored. */
    List<Transaction> of(List<Transaction> transactions) {
        return transactions.stream().map(this::of).toList();
    }

    private Transaction of(Transaction one) {
        boolean named = !one.partitions().isEmpty() || related.contains(one.producerId());
        UUID pseudonym = UUID.nameUUIDFromBytes((salt + one.id()).getBytes(StandardCharsets.UTF_8));
        return new Transaction(
                one.number(),
                Long.toHexString(pseudonym.getMostSignificantBits()),
                one.producerId(),
                one.epoch(),
                one.ownEpoch(),
                one.atMs(),
                one.partitions(),
                one.offsetLogs(),
                named ? one.outside() : List.of(),
                named ? one.id() : null);
    }

    /** Returns a commit as it is stored. */
    Commit of(Commit one) {
        List<Offset> offsets = one.offsets().stream()
                .map(offset -> synced.test(offset.group())
                        ? offset
                        : new Offset(offset.group(), offset.partition(), offset.offset(), ""))
                .toList();
        List<String> outside = related.contains(one.producerId()) ? one.outside() : List.of();
        return new Commit(one.offsetLog(), one.producerId(), one.epoch(), one.atMs(), offsets, outside);
    }
}
