// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Rounds of a sync, an interval apart. Reports why one fails when the reason changes. Thread-safe: one at a time; blocks. */
public final class Rounds {
    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);
    /** Until the mirror's own interval is known. */
    private static final Duration FIRST = Duration.ofSeconds(1);

    private final String name;
    private final Supplier<List<Skipped>> round;
    private final Consumer<String> failed;
    private final LastSuccess success = new LastSuccess();
    private volatile Duration interval = FIRST;
    private Duration trailing = Duration.ZERO;
    private String lastProblem = "";

    /**
     * @param name subject of log lines, such as "mirror m: ACLs"
     * @param round runs one round, and returns the skipped items
     * @param failed reports why a round failed
     */
    public Rounds(String name, Supplier<List<Skipped>> round, Consumer<String> failed) {
        this.name = name;
        this.round = round;
        this.failed = failed;
    }

    public void interval(Duration between) {
        interval = between;
    }

    /** Called by a round whose result is that much older than its end. */
    public synchronized void trailing(Duration age) {
        trailing = age;
    }

    /** Returns the age of the last successful round. Does not block. */
    public Coordinated.Round lastSuccess() {
        return success.round(interval);
    }

    /** Runs a round, and returns the time until the next one, even if this one fails. */
    public synchronized Duration next() {
        try {
            now();
        } catch (NoAnswerException e) {
            LOG.debug("{}: round failed", name, e);
        }
        return interval;
    }

    /**
     * Runs a round, and returns the skipped items.
     *
     * @throws NoAnswerException if it fails; the next round then repeats the work
     */
    public synchronized List<Skipped> now() {
        long startedNanos = System.nanoTime();
        try {
            // If the source was closed during the round, the new connection exists by now.
            List<Skipped> skipped = Calls.again(SourceClosedException.class, this::round);
            success.started(startedNanos - Math.max(0, trailing.toNanos() - (System.nanoTime() - startedNanos)));
            lastProblem = "";
            return skipped;
        } catch (NoAnswerException e) {
            complain(Problems.text(e.reason()), e.isOutage());
            throw e;
        }
    }

    /** Later rounds continue, however this one fails. */
    private List<Skipped> round() {
        try {
            return round.get();
        } catch (NoAnswerException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new NoAnswerException(String.valueOf(e.getMessage()), e);
        }
    }

    private void complain(String why, boolean outage) {
        if (!why.equals(lastProblem)) {
            LOG.atLevel(outage ? Level.DEBUG : Level.WARN).log("{} are not synced; retrying: {}", name, why);
            lastProblem = why;
            failed.accept(why);
        }
    }
}
