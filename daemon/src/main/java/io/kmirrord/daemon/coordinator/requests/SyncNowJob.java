// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.Rounds;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.topics.DiscoveryJob;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.SyncOutcome;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * Serves {@code mirrorctl sync}. It runs topic discovery first and then one round of each sync, so that the rounds include new topics. Each
 * of the two steps has its own thread; blocks.
 */
public final class SyncNowJob {
    private final MirrorCalls calls;
    private final RecordKey.Request key;
    private final Map<String, Integer> notSynced = new ConcurrentSkipListMap<>();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private volatile NameList started = NameList.EMPTY;
    private volatile NameList grown = NameList.EMPTY;
    private volatile NameList stopped = NameList.EMPTY;

    public SyncNowJob(MirrorCalls calls, RecordKey.Request key) {
        this.calls = calls;
        this.key = key;
    }

    /**
     * Writes the outcome if the source is known to be lost, and returns whether it did. The two steps would queue behind periodic jobs
     * that wait for their timeouts.
     */
    public boolean answerIfLost() {
        List<DesiredTopic> topics = calls.state()
                .readOwn(view -> List.copyOf(view.topics(calls.mirror()).values()));
        // The work for stopped topics does not need the source.
        if (topics.stream().allMatch(topic -> topic.state() == Desired.STOPPED)) {
            return false;
        }
        try {
            calls.parts().source().requireNotLost(calls.mirror());
            return false;
        } catch (NoAnswerException e) {
            problems.add("the source is unreachable: " + e.getMessage());
            answer();
            return true;
        }
    }

    public void discover(DiscoveryJob discovery) {
        try {
            DiscoveryJob.Found found = discovery.discover();
            started = NameList.of(found.started());
            grown = NameList.of(found.grown());
            stopped = NameList.of(found.stopped());
            notSynced.put(SyncReports.TOPICS, found.skipped().size());
            found.failures().forEach(failure -> problems.add(SyncReports.TOPICS + ": " + failure.text()));
        } catch (NoAnswerException e) {
            problems.add(SyncReports.TOPICS + ": " + e.getMessage());
        }
    }

    /** Runs one round of each sync concurrently, and writes the outcome. To be called after {@link #discover}. */
    public void sync(Map<String, Rounds> syncs) {
        List<Supplier<Boolean>> rounds = new ArrayList<>();
        syncs.forEach((subject, sync) -> rounds.add(() -> round(subject, sync)));
        Calls.all(rounds);
        answer();
    }

    private void answer() {
        String message = problems.isEmpty()
                ? "everything was checked"
                : "not synced: " + String.join("; ", problems.stream().sorted().toList());
        SyncOutcome response = new SyncOutcome(started, grown, stopped, notSynced);
        calls.answer(key, new RecordValue.Outcome(problems.isEmpty(), message, -1, 0, response.details()));
    }

    /** Returns whether the round ran. */
    private boolean round(String subject, Rounds sync) {
        try {
            notSynced.put(subject, sync.now().size());
            return true;
        } catch (NoAnswerException e) {
            problems.add(subject + ": " + e.getMessage());
            return false;
        }
    }
}
