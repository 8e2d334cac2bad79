// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import io.kmirrord.daemon.config.CleanupConfig;
import io.kmirrord.daemon.coordinator.job.CoordinatorParts;
import io.kmirrord.daemon.coordinator.job.SourceCalls;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a record once every round for the whole delay has found it obsolete, so that no single stale response can remove one.
 * Confined to one thread; blocks.
 */
public final class StateCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(StateCleanup.class);
    private static final int ROUNDS_PER_DELAY = 10;
    /** The writer is shared with stops, which must not queue behind the backlog of a year. */
    private static final int RECORDS_PER_WRITE = 500;

    private final CoordinatorParts parts;
    private final CleanupConfig config;
    private final Predicate<String> coordinates;
    private Map<RecordKey, Long> obsoleteSinceNs = Map.of();

    /** @param coordinates whether this daemon is responsible for a mirror's name now; thread-safe */
    public StateCleanup(CoordinatorParts parts, CleanupConfig config, Predicate<String> coordinates) {
        this.parts = parts;
        this.config = config;
        this.coordinates = coordinates;
    }

    public Duration interval() {
        return config.delay().dividedBy(ROUNDS_PER_DELAY);
    }

    /** Runs one round and returns the time until the next. Fails as {@link Calls} says, which restarts all delays. */
    public Duration run() {
        Map<RecordKey, Long> before = obsoleteSinceNs;
        obsoleteSinceNs = Map.of();
        long startedNs = parts.nanos().getAsLong();
        Map<String, Absence> absences = new HashMap<>();
        read().forEach((mirror, records) -> absences.put(mirror, absence(mirror, records)));
        Map<RecordKey, Long> since = new HashMap<>();
        // Read again, because the sources can take long to respond.
        read().forEach((mirror, records) -> {
            long nowNs = parts.nanos().getAsLong();
            List<RecordKey> due = new ArrayList<>();
            for (RecordKey key : records.keys(absences.getOrDefault(mirror, Absence.UNKNOWN), config.operations())) {
                long sinceNs = before.getOrDefault(key, nowNs);
                if (startedNs - sinceNs >= config.delay().toNanos()) {
                    due.add(key);
                } else {
                    since.put(key, sinceNs);
                }
            }
            remove(mirror, records.inOrderOfRemoval(due));
        });
        obsoleteSinceNs = since;
        return interval();
    }

    private Map<String, ObsoleteRecords> read() {
        return Calls.await(
                "the state topic cannot be read",
                () -> parts.topic().readToEnd(view -> ObsoleteRecords.read(view, coordinates)));
    }

    private MirrorState state(String mirror) {
        return parts.state(mirror);
    }

    private Absence absence(String mirror, ObsoleteRecords records) {
        try {
            return Absence.read(records, parts.destination(), new SourceCalls(parts.source(), state(mirror)));
        } catch (NoAnswerException e) {
            LOG.info("mirror {}: keeping the state of deleted topics for now: {}", mirror, e.getMessage());
            return Absence.UNKNOWN;
        }
    }

    private void remove(String mirror, List<List<RecordKey>> stages) {
        for (List<RecordKey> keys : stages) {
            for (int first = 0; first < keys.size(); first += RECORDS_PER_WRITE) {
                if (!coordinates.test(mirror)) {
                    return;
                }
                List<RecordKey> some = keys.subList(first, Math.min(keys.size(), first + RECORDS_PER_WRITE));
                state(mirror)
                        .write(some.stream()
                                .map(key -> new StateRecord(key, null))
                                .toList());
                LOG.info("mirror {}: removed obsolete records from the state topic: {}", mirror, some.size());
            }
        }
    }
}
