// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.kmirrord.cli.base.facts.Directions;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.model.assessment.Assessment;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.RecoverySearch;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.decision.RetryPolicy;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * State of a mirror. Immutable.
 *
 * @param sourceClusterId null until a daemon has queried the source
 * @param lagMs of the partition with the highest time lag, null if none is known
 * @param sourceAwaySince in UTC, when the source last responded; null while it responds
 * @param notSynced groups, configs and the like that are not synced, and why; a sample for each reason if there are many
 * @param notSyncedCounts the total counts by reason
 * @param stages the one with the most urgent step first; empty unless {@link #withStages} has added them
 * @param followUps only {@code describe} reads them
 * @param assessment of {@code evidence}
 * @param partial whether the mirror has other topics than those of {@code evidence}
 */
@JsonPropertyOrder({
    "mirror",
    "revision",
    "config",
    "includes",
    "excludes",
    "sourceClusterId",
    "lagMs",
    "sourceAwaySince",
    "topics",
    "notSynced",
    "notSyncedCounts",
    "problems",
    "health",
    "findings",
    "recoveryPointAgeMs",
    "stages",
    "followUps"
})
public record MirrorReport(
        String mirror,
        int revision,
        Map<String, String> config,
        List<String> includes,
        List<String> excludes,
        @Nullable String sourceClusterId,
        @Nullable Long lagMs,
        @Nullable String sourceAwaySince,
        List<TopicReport> topics,
        List<Skipped> notSynced,
        Map<String, Integer> notSyncedCounts,
        List<StageReport> stages,
        FollowUps followUps,
        @JsonIgnore Evidence evidence,
        @JsonIgnore Assessment assessment,
        @JsonIgnore boolean partial) {

    /**
     * Builds the report from an observation.
     *
     * @param wanted which topics
     * @param evidence about those topics
     */
    public static MirrorReport of(Observation seen, Predicate<String> wanted, Evidence evidence) {
        MirrorSnapshot facts = seen.facts();
        var maxAttempts = maxAttempts(facts.definition().config());
        Map<String, List<PartitionEvidence>> byTopic =
                evidence.partitions().stream().collect(Collectors.groupingBy(PartitionEvidence::topic));
        var reports = facts.topics().values().stream()
                .filter(desired -> wanted.test(desired.topic()))
                .map(desired ->
                        TopicReport.of(seen, desired, byTopic.getOrDefault(desired.topic(), List.of()), maxAttempts))
                .toList();
        // The items about access have the commands of their finding.
        Collection<RecordValue.SyncReport> syncs = Stream.concat(
                        RecoverySearch.syncsOnly(facts.notSynced()).values().stream(),
                        Stream.ofNullable(facts.notSynced().get(MirrorReports.ACCESS)))
                .toList();
        return new MirrorReport(
                facts.mirror(),
                facts.revision(),
                new TreeMap<>(facts.definition().config()),
                facts.definition().includes(),
                facts.definition().excludes(),
                facts.definition().sourceClusterId(),
                partitions(reports)
                        .map(PartitionReport::lagMs)
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                seen.sourceAwaySince(evidence),
                reports,
                syncs.stream().flatMap(report -> report.skipped().stream()).toList(),
                StateView.counts(syncs),
                List.of(),
                FollowUps.NONE,
                evidence,
                Assessment.of(evidence, seen.heartbeats().nowMs()),
                reports.size() < facts.topics().size());
    }

    /** Returns a copy with the stages of its topics, and what remains to be done after them. */
    public MirrorReport withStages(Directions directions, FollowUps open) {
        return copy(topics, notSynced, notSyncedCounts, new StageText(this, directions).stages(), open, evidence);
    }

    public FindingReport.About about() {
        return new FindingReport.About(mirror, evidence, sourceAwaySince, partial);
    }

    @JsonProperty
    public Health health() {
        return assessment.health();
    }

    /** Returns the findings that rule out "healthy", most urgent first. */
    @JsonProperty
    public List<FindingReport> findings() {
        return assessment.findings().stream()
                .map(finding -> FindingReport.of(finding, about()))
                .toList();
    }

    /** Returns the age of the newest consistent recovery point of all topics, as of the coordinator's last heartbeat; null if none is known. */
    @JsonProperty
    public @Nullable Long recoveryPointAgeMs() {
        Coordinated coordinated = evidence.coordinated();
        return coordinated == null || coordinated.pointAgeMs() < 0 ? null : coordinated.pointAgeMs();
    }

    /** Returns the problems that keep partitions from their desired states. */
    @JsonProperty
    List<Problem> problems() {
        return Problem.of(topics);
    }

    private static Stream<PartitionReport> partitions(List<TopicReport> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream());
    }

    /** Returns a copy with only the FAILED partitions, and the topics that were deleted on the destination. */
    public MirrorReport onlyFailed() {
        return with(
                topics.stream()
                        .filter(TopicReport::isFailed)
                        .map(TopicReport::onlyFailed)
                        .toList(),
                List.of(),
                evidence);
    }

    /** Returns a copy with only one topic, or one partition such as orders-3, and its items that are not synced. */
    public MirrorReport only(String name) {
        List<PartitionEvidence> named = evidence.partitions().stream()
                .filter(one -> one.topic().equals(name) || one.name().equals(name))
                .toList();
        Evidence narrowed = evidence.only(
                topic -> named.stream().anyMatch(one -> one.topic().equals(topic)));
        return with(
                topics.stream()
                        .map(topic -> topic.only(name))
                        .filter(Objects::nonNull)
                        .toList(),
                notSynced.stream()
                        .filter(one -> one.name().equals(name) || one.name().startsWith(name + "-"))
                        .toList(),
                narrowed.with(named, narrowed.coverage()));
    }

    private MirrorReport with(List<TopicReport> some, List<Skipped> skipped, Evidence about) {
        return copy(some, skipped, Map.of(), stages, followUps, about);
    }

    private MirrorReport copy(
            List<TopicReport> some,
            List<Skipped> skipped,
            Map<String, Integer> counts,
            List<StageReport> staged,
            FollowUps open,
            Evidence about) {
        return new MirrorReport(
                mirror,
                revision,
                config,
                includes,
                excludes,
                sourceClusterId,
                lagMs,
                sourceAwaySince,
                some,
                skipped,
                counts,
                staged,
                open,
                about,
                about.equals(evidence) ? assessment : Assessment.of(about, 0),
                partial || about.partitions().size() < evidence.partitions().size());
    }

    /** Returns the partitions that are not to be stopped yet and have a leader. */
    public List<TopicPartition> led() {
        return topics.stream()
                .filter(topic -> !topic.desired().equals("STOPPED"))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(row -> row.leader() != null)
                        .map(row -> new TopicPartition(topic.topic(), row.partition())))
                .toList();
    }

    public String source() {
        return SourceSettings.name(config);
    }

    /** Returns the number of partitions by state, in order of the states' names; a topic without states counts as UNKNOWN. */
    public Map<String, Long> states() {
        var counts = new TreeMap<String, Long>();
        for (var topic : topics) {
            topic.partitions().forEach(partition -> counts.merge(partition.state(), 1L, Long::sum));
            if (topic.partitions().isEmpty()) {
                counts.merge("UNKNOWN", 1L, Long::sum);
            }
        }
        return new LinkedHashMap<>(counts);
    }

    /** Returns how long a mirror partition keeps records that the source deleted, and how to end that. */
    public String heldUntil(String since) {
        var waitMs = MirrorSettings.usable(config)
                .map(settings -> settings.configs().shrinkWaitMs())
                .orElse(Long.MAX_VALUE);
        var command = "`mirrorctl config " + mirror + " --set on.source.shrink=";
        return waitMs == Long.MAX_VALUE
                ? "only retention deletes them on the destination; to delete them now: " + command + "apply`"
                : "they will be deleted on the destination at "
                        + Instant.parse(since).plusMillis(waitMs) + "; to delete them now: " + command
                        + "apply`; to keep them: " + command + "keep`";
    }

    /** Unknown settings that another release wrote must not prevent the report. */
    private static int maxAttempts(Map<String, String> config) {
        return MirrorSettings.usable(config)
                .map(MirrorSettings::retry)
                .orElse(RetryPolicy.DEFAULT)
                .maxAttempts();
    }
}
