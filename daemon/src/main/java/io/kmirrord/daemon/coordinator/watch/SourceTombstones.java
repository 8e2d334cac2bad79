// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the tombstone retention of the source's compacted topics, also during a pause or drill. Confined to one thread; blocks. */
public final class SourceTombstones {
    private static final Logger LOG = LoggerFactory.getLogger(SourceTombstones.class);
    /** Short, because an operator raises the retention just before starting a topic again. */
    private static final Duration TICK = Duration.ofSeconds(2);

    private final MirrorCalls calls;
    private Set<StateView.DesiredTopic> observed = Set.of();
    private long dueNanos = System.nanoTime();

    public SourceTombstones(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Observes the topics whose desired state has changed, or all if that is due. Returns the time until the next call. */
    public Duration run() {
        boolean due = System.nanoTime() - dueNanos >= 0;
        Set<StateView.DesiredTopic> running =
                Calls.await(() -> calls.state().topic().read(this::running));
        Set<StateView.DesiredTopic> known = observed;
        if (due || !known.containsAll(running)) {
            Map<String, TombstoneHistory> histories = calls.state()
                    .readOwn(view -> running.stream()
                            .collect(Collectors.toMap(
                                    StateView.DesiredTopic::topic, topic -> TombstoneHistory.ofSource(view, topic))));
            // The config sync notices when one of these becomes compacted.
            running.stream()
                    .filter(known::contains)
                    .forEach(topic -> histories.remove(topic.topic(), TombstoneHistory.NONE));
            try {
                observe(histories);
            } catch (NoAnswerException e) {
                // The next observation assumes that the old value held until then.
                LOG.debug(
                        "mirror {}: cannot record the source's tombstone retention: {}",
                        calls.mirror(),
                        e.getMessage());
            }
            observed = running;
            dueNanos = System.nanoTime() + calls.parts().timing().discovery().toNanos();
        }
        return TICK;
    }

    private Set<StateView.DesiredTopic> running(StateView view) {

        return view.topics(calls.mirror()).values().stream()
                .filter(topic -> topic.state() != Desired.STOPPED || view.isDrilled(topic))
                .collect(Collectors.toSet());
    }

    private void observe(Map<String, TombstoneHistory> histories) {
        if (histories.isEmpty()) {
            return;
        }
        ClusterConfigs source = calls.source().admin().configs();
        Map<String, ConfigAnswer> responses = source.read(histories.keySet());
        List<StateRecord> records = new ArrayList<>();
        histories.forEach((topic, before) -> {
            ConfigAnswer response = responses.get(topic);
            TopicConfigs configs = response == null ? null : response.configs();
            TombstoneHistory after = configs == null ? before : before.observed(configs::effective, calls.nowMs());
            // A history without a time comes from the config sync, whose next round would replace it.
            if (!after.equals(TombstoneHistory.NONE) && (!after.equals(before) || before.atMs() == 0)) {
                records.add(new StateRecord(
                        new RecordKey.TombstoneHistory(calls.mirror(), topic, true), after.with(null, calls.nowMs())));
            }
        });
        calls.state().write(records);
    }
}
