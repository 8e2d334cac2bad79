// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.sync.PresentStates;
import io.kmirrord.daemon.sync.Rounds;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.settings.MirrorSettings;
import io.kmirrord.statemachine.settings.SettingsException;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.DaemonRequest.PromotionCheck;
import io.kmirrord.statemachine.view.Hop;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Serves a {@link PromotionCheck} (hazards.md#early-promotion). Every check reads both clusters, because recorded
 * progress can be old. It changes only what discovery and the group sync change: mirrorctl stops the topics. Confined to
 * one thread; blocks for one check at a time.
 */
public final class Promotion {
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);

    /** Time reserved for writing the outcome before the request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** The longest that one survey keeps other requests waiting. */
    private static final Duration SURVEY_LIMIT = Duration.ofSeconds(60);

    /** A producer that wrote within it, by the source's clock, is named. */
    private static final Duration LATELY = Duration.ofMinutes(1);

    /** Failures of a survey that waiting does not remove. */
    private static final Set<String> FINAL = Set.of("NO_MIRROR", "BAD_PATTERN");

    private final Surveyor surveyor;
    private final MirrorCalls calls;
    private final List<Rounds> syncs;
    private final RecordKey.Request key;
    private final PromotionCheck request;
    private final QuietPeriod quiet;
    private List<Obstacle> obstacles = List.of(Obstacle.passing("the source has not been checked yet"));
    /** Of the last check that read the source. */
    private List<Obstacle> found = new ArrayList<>();

    private String lastWrites = "";

    /** @param syncs the syncs of group offsets */
    public Promotion(Surveyor surveyor, List<Rounds> syncs, RecordKey.Request key, PromotionCheck request) {
        this.surveyor = surveyor;
        this.calls = surveyor.calls();
        this.syncs = syncs;
        this.key = key;
        this.request = request;
        this.quiet = new QuietPeriod(Duration.ofMillis(request.quietMs()));
    }

    /** Converts the request of an earlier mirrorctl, whose timeout does not allow for a quiet period. */
    public static PromotionCheck check(DaemonRequest.PromoteRequest request, long nowMs) {
        long quietMs = Math.min(
                TimeUnit.SECONDS.toMillis(PromotionCheck.DEFAULT_QUIET_SECONDS), (request.expiresMs() - nowMs) / 3);
        return new PromotionCheck(request.topics(), quietMs, PromotionCheck.BEFORE_STOP, request.expiresMs());
    }

    /** Checks once; returns the time until the next check, or null once the request has its outcome. */
    @Nullable
    public Duration run() {
        Duration left = Duration.ofMillis(request.expiresMs() - calls.nowMs()).minus(MARGIN);
        RecordValue.Outcome outcome = left.compareTo(CHECK_AGAIN) <= 0
                ? PromotionReport.notDone(obstacles, true)
                : attempt(left.compareTo(SURVEY_LIMIT) < 0 ? left : SURVEY_LIMIT);
        if (outcome == null) {
            return CHECK_AGAIN;
        }
        calls.answer(key, outcome);
        return null;
    }

    /** Returns the outcome, or null while waiting may help. */
    private RecordValue.@Nullable Outcome attempt(Duration limit) {
        try {
            return check(limit);
        } catch (RejectedException e) {
            if (FINAL.contains(e.code())) {
                return e.outcome();
            }
            failed("the source cannot be read: " + e.getMessage());
        } catch (NoAnswerException e) {
            failed(String.valueOf(e.getMessage()));
        }
        return null;
    }

    /** The last check before the timeout has little time and can fail by that alone, so earlier findings are kept. */
    private void failed(String why) {
        obstacles =
                Stream.concat(Stream.of(Obstacle.passing(why)), found.stream()).toList();
    }

    private RecordValue.@Nullable Outcome check(Duration limit) {
        long beganNs = calls.parts().nanos().getAsLong();
        Surveyor.Surveyed surveyed = surveyor.survey(request.topics(), limit);
        long endedNs = calls.parts().nanos().getAsLong();
        Map<String, DesiredTopic> own = surveyed.facts().own();
        RecordsLeft records = new RecordsLeft(
                surveyed.survey(),
                own,
                calls.state().read(view -> PresentStates.recorded(view, calls.mirror(), own)),
                request.stoppedMs());
        List<String> topics = withoutReversed(records);
        Map<TopicPartition, Long> ends = records.ends(topics);
        found = new ArrayList<>();
        topics.forEach(topic -> found.addAll(records.of(topic)));
        if (!request.afterStop()) {
            awaitQuiet(quiet.take(ends, beganNs, endedNs));
        }
        GroupsLeft groups = new GroupsLeft(ends, request.afterStop() ? Obstacle.Kind.LASTING : Obstacle.Kind.PASSING);
        if (found.isEmpty() || (request.afterStop() && isLasting())) {
            compareGroups(groups, surveyed.facts());
        }
        obstacles = List.copyOf(found);
        if (!found.isEmpty()) {
            return isLasting() ? PromotionReport.notDone(obstacles, false) : null;
        }
        List<String> notes = new ArrayList<>(groups.notes());
        notes.addAll(records.gaps(ends.keySet()));
        return PromotionReport.done(
                ends.size(),
                own.values().stream().mapToLong(DesiredTopic::generation).max().orElse(0),
                notes);
    }

    private boolean isLasting() {
        return found.stream().anyMatch(one -> one.kind() != Obstacle.Kind.PASSING);
    }

    /** Leaves out topics that were stopped earlier and that the source now mirrors from this cluster. */
    private List<String> withoutReversed(RecordsLeft records) {
        List<String> topics = new ArrayList<>(records.topics());
        Map<String, UUID> stopped = new HashMap<>();
        records.own().forEach((name, desired) -> {
            if (desired.topicId() != null
                    && records.wasStoppedEarlier(name)
                    && records.survey().topics().containsKey(name)
                    && !records.of(name).isEmpty()) {
                stopped.put(name, desired.topicId());
            }
        });
        if (!stopped.isEmpty()) {
            String here = calls.state().topic().clusterId();
            Map<String, List<Hop>> upstream = calls.source().upstream(stopped);
            topics.removeIf(name -> upstream.getOrDefault(name, List.of()).stream()
                    .anyMatch(hop -> hop.sourceClusterId().equals(here)));
        }
        return topics;
    }

    private void awaitQuiet(Set<TopicPartition> written) {
        if (!written.isEmpty()) {
            lastWrites = PromotionReport.writes(written, producers(written));
        }
        if (quiet.elapsed()) {
            lastWrites = "";
        } else if (!lastWrites.isEmpty()) {
            found.add(0, Obstacle.passing(lastWrites));
        } else if (found.isEmpty()) {
            found.add(Obstacle.passing("the quiet period of " + request.quietMs() + " ms has not elapsed"));
        }
    }

    /** The producers are an extra: without them the partitions are reported all the same. */
    private Map<TopicPartition, List<String>> producers(Set<TopicPartition> written) {
        try {
            SourceAdmin source = calls.source().admin();
            return await(() -> source.producers(written, calls.nowMs() - LATELY.toMillis()));
        } catch (NoAnswerException e) {
            return Map.of();
        }
    }

    private void compareGroups(GroupsLeft groups, MirrorFacts facts) {
        try {
            GroupScope scope = new GroupScope(
                    MirrorSettings.parse(facts.definition().config()).groups());
            if (!request.afterStop()) {
                syncs.forEach(sync -> groups.synced(sync.now()));
            }
            SourceAdmin source = calls.source().admin();
            groups.compare(source.groups(), calls.parts().groups(), scope);
            groups.compare(source.shareGroups(), calls.parts().shares(), scope);
            found.addAll(groups.obstacles());
        } catch (NoAnswerException e) {
            found.add(Obstacle.passing("group offsets cannot be synced or compared: " + e.getMessage()));
        } catch (SettingsException | IllegalArgumentException e) {
            found.add(Obstacle.lasting("the mirror's settings are invalid: " + e.getMessage()));
        }
    }
}
