// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.NameConflicts;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.diff.Reading;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.LogRanges;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.topics.DiscoveryJob;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the source's topics, runs discovery, and reads the offsets of both clusters. Thread-safe; blocks.
 *
 * @param discovery starts a discovery on its own thread
 */
public record Surveyor(MirrorCalls calls, Supplier<CompletableFuture<DiscoveryJob.Found>> discovery) {
    private static final Logger LOG = LoggerFactory.getLogger(Surveyor.class);

    /** Discovery can be queued behind a start. The topics and offsets do not depend on it, so it gets part of the time. */
    private static final int DISCOVERY_SHARE = 3;

    /**
     * A survey.
     *
     * @param facts the mirror after discovery, by which the destination's offsets were read
     */
    record Surveyed(SourceSurvey survey, MirrorFacts facts, List<String> notes) {}

    /**
     * Reads the topics that the patterns select.
     *
     * @param patterns topic names and RE2 patterns; empty: all that the mirror has or matches
     * @param limit for all requests to the source together
     * @throws RejectedException if the source cannot be read, or the request is invalid
     * @throws NoAnswerException if the destination cannot be read
     */
    Surveyed survey(List<String> patterns, Duration limit) {
        long endNs = System.nanoTime() + limit.toNanos();
        // Listed first, so that discovery sees every topic of this listing.
        SourceTopics source = SourceTopics.of(ofSource(calls.source()::allTopics, endNs));
        String known = facts().definition().sourceClusterId();
        if (known != null && !known.equals(source.clusterId())) {
            throw new RejectedException(
                    ComparisonCode.OTHER_CLUSTER.name(),
                    "the source reports cluster id " + source.clusterId() + "; expected: " + known + ". Correct "
                            + SourceSettings.WHERE);
        }
        DiscoveryJob.Found found = discover(left(endNs).dividedBy(DISCOVERY_SHARE));
        MirrorFacts facts = facts();
        SurveyedTopics topics;
        try {
            source = NameConflicts.withoutCopies(calls, facts, source, StartScope.of(facts.definition())::means);
            topics = new SurveyedTopics(facts, TopicPatterns.parse(patterns), source.mirroredBy(facts.own()), found);
        } catch (IllegalArgumentException e) {
            throw new RejectedException("BAD_PATTERN", String.valueOf(e.getMessage()));
        }
        SurveyedTopics.Offsets offsets = ofSource(() -> sourceOffsets(topics.readable()), endNs);
        Map<String, UUID> mirrored = topics.mirrored();
        DestinationAccess.Described described = Calls.explained(
                "cannot describe the destination's topics",
                () -> calls.parts().destination().describe(mirrored.keySet()));
        return new Surveyed(
                completed(topics.survey(offsets, described, destinationOffsets(mirrored, described), calls.nowMs())),
                facts,
                topics.leftBehind());
    }

    private SourceSurvey completed(SourceSurvey survey) {
        Map<String, SourceSurvey.Topic> topics = new HashMap<>(survey.topics());
        topics.replaceAll((name, topic) -> new SourceSurvey.Topic(
                topic.id(),
                topic.matching(),
                topic.partitions(),
                topic.skipped() == null ? null : calls.state().completed(topic.skipped()),
                calls.state().completed(topic.unread())));
        return new SourceSurvey(topics, survey.atMs());
    }

    /** Returns null if discovery fails or does not complete in time. */
    private DiscoveryJob.@Nullable Found discover(Duration limit) {
        try {
            return await(() -> discovery.get().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (NoAnswerException e) {
            LOG.debug("mirror {}: surveying the source without a discovery", calls.mirror(), e);
            return null;
        }
    }

    private MirrorFacts facts() {
        return calls.facts()
                .orElseThrow(
                        () -> new RejectedException("NO_MIRROR", "mirror '" + calls.mirror() + "' no longer exists"));
    }

    private static Duration left(long endNs) {
        return Duration.ofNanos(Math.max(1, endNs - System.nanoTime()));
    }

    private static <T> T ofSource(Supplier<T> request, long endNs) {
        Duration limit = left(endNs);
        Reading<T> read = Reading.of(request, limit);
        if (read.value() == null) {
            throw RejectedException.ofSource(read.problem(), limit);
        }
        return read.value();
    }

    /** The last stable offset is read first: if it equals the later high watermark, no transaction was open. */
    private SurveyedTopics.Offsets sourceOffsets(Set<TopicPartition> partitions) {
        ClusterGroups source = calls.source().admin().groups();
        LogStarts stable = source.stableEnds(partitions);
        return new SurveyedTopics.Offsets(stable, source.logs(stable.starts().keySet()));
    }

    /** A destination topic with another id is not the mirror topic, so its offsets are irrelevant. */
    private LogRanges destinationOffsets(Map<String, UUID> mirrored, DestinationAccess.Described described) {
        Set<TopicPartition> partitions = new HashSet<>();
        described.topics().values().stream()
                .filter(topic -> topic.id().equals(mirrored.get(topic.name())))
                .forEach(topic -> topic.partitions().stream()
                        .filter(partition -> partition.leader() >= 0)
                        .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition.number()))));
        return Calls.explained(
                "cannot read the destination's offsets",
                () -> calls.parts().groups().logs(partitions));
    }
}
