// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.source.profile.SourceProfiles;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes into the state topic which source profiles this host cannot use, so that an operator sees it before a partition moves
 * here. Confined to the node queue.
 */
public final class ProfileReports {
    private static final Logger LOG = LoggerFactory.getLogger(ProfileReports.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final EventQueue node;
    private final StateTopic topic;
    private final StateWriter writer;
    private final SourceProfiles profiles;
    private final int nodeId;
    /** A write waits for as long as the state topic is unavailable. */
    private int writesInFlight;

    public ProfileReports(EventQueue node, StateTopic topic, StateWriter writer, SourceProfiles profiles, int nodeId) {
        this.node = node;
        this.topic = topic;
        this.writer = writer;
        this.profiles = profiles;
        this.nodeId = nodeId;
    }

    /** Starts reporting, until the queue ends. */
    public void start() {
        node.repeat(this::compare, EVERY);
    }

    /**
     * Reports about a mirror that are recorded already.
     *
     * @param profile of its source
     */
    private record Recorded(String profile, Map<RecordKey.SyncReport, RecordValue.SyncReport> reports) {}

    /** Specific to this host, because each host has its own files. */
    private String subject() {
        return "source-" + nodeId;
    }

    private void compare() {
        if (writesInFlight > 0) {
            return;
        }
        node.then(topic.read(this::recorded), (mirrors, problem) -> {
            if (mirrors == null) {
                LOG.debug("the state topic cannot be read", problem);
                return;
            }
            Map<String, String> problems = profiles.problems();
            mirrors.forEach((mirror, recorded) -> {
                String why = problems.get(recorded.profile());
                List<Skipped> skipped = why == null
                        ? List.of()
                        : List.of(new Skipped(
                                "source profile", recorded.profile(), SyncReason.PROFILE_UNUSABLE.name(), why));
                MirrorState state = new MirrorState(topic, writer, mirror, nodeId, System::currentTimeMillis);
                write(new ReportWriter(state, subject()).records(recorded.reports(), skipped));
            });
        });
    }

    private void write(List<StateRecord> records) {
        if (!records.isEmpty()) {
            writesInFlight++;
            node.then(writer.write(records), (nothing, problem) -> {
                writesInFlight--;
                if (problem != null) {
                    LOG.warn("unusable source profiles were not reported: {}", Problems.text(problem));
                }
            });
        }
    }

    private Map<String, Recorded> recorded(StateView view) {
        Map<String, Recorded> mirrors = new HashMap<>();
        for (String mirror : view.mirrors()) {
            String profile = view.mirror(mirror)
                    .map(definition -> definition.config().getOrDefault(SourceSettings.PROFILE, ""))
                    .orElse("");
            mirrors.put(mirror, new Recorded(profile, SyncReports.of(view, mirror, subject())));
        }
        return mirrors;
    }
}
