// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.NameConflicts;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.acls.AclSync;
import io.kmirrord.daemon.coordinator.sync.diff.Part;
import io.kmirrord.daemon.coordinator.sync.diff.Reading;
import io.kmirrord.daemon.coordinator.sync.diff.TopicComparison;
import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.topics.StartScope;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.model.codec.DiffCodec;
import io.kmirrord.model.diff.DiffAnswer;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code mirrorctl diff}. It lists the source's topics, reads each subject from both clusters in parallel, and
 * writes the outcome before the request expires. Changes nothing. Blocks.
 */
public record DiffJob(
        MirrorCalls calls, GroupSync groups, AclSync acls, RecordKey.Request key, DaemonRequest.DiffRequest request) {
    private static final Logger LOG = LoggerFactory.getLogger(DiffJob.class);
    /** Time reserved for writing the outcome before the request expires. */
    private static final Duration MARGIN = Duration.ofSeconds(1);
    /** The time limit of one read. */
    private static final Duration AT_MOST = Duration.ofSeconds(20);
    /** The number of sequential reads: source topics, source groups, destination groups, and their configs. */
    private static final int IN_A_ROW = 4;

    private static final DiffCodec CODEC = new DiffCodec();

    public void run() {
        long now = calls.nowMs();
        long leftMs = request.expiresMs() - now - MARGIN.toMillis();
        if (leftMs <= 0) {
            LOG.warn("mirror {}: ignoring {}, which has expired", calls.mirror(), key);
            return;
        }
        Duration limit = Duration.ofMillis(Math.min(AT_MOST.toMillis(), Math.max(1, leftMs / IN_A_ROW)));
        DiffFacts facts = calls.state()
                .read(view -> DiffFacts.read(view, calls.mirror(), now))
                .orElse(null);
        calls.answer(
                key,
                facts == null
                        ? DiffOutcome.refused("NO_MIRROR", "mirror '" + calls.mirror() + "' no longer exists")
                        : compare(facts, limit));
    }

    private RecordValue.Outcome compare(DiffFacts facts, Duration limit) {
        Reading<SourceListing> read = Reading.of(calls.source()::allTopics, limit);
        if (read.value() == null) {
            return DiffOutcome.noSource(read.problem(), limit);
        }
        String known = facts.mirror().definition().sourceClusterId();
        SourceTopics topics =
                SourceTopics.of(read.value()).mirroredBy(facts.mirror().own());
        if (known != null && !known.equals(topics.clusterId())) {
            return DiffOutcome.refused(
                    ComparisonCode.OTHER_CLUSTER.name(),
                    "the source reports cluster id " + topics.clusterId() + "; expected: " + known + ". Correct "
                            + SourceSettings.WHERE);
        }
        StartScope scope;
        TopicPatterns patterns;
        try {
            scope = StartScope.of(facts.mirror().definition());
            patterns = TopicPatterns.parse(request.topics());
        } catch (IllegalArgumentException e) {
            return DiffOutcome.refused("BAD_PATTERN", String.valueOf(e.getMessage()));
        }
        // The comparison of topics reports a destination that cannot be read, and the other subjects do not need this.
        Map<String, String> copies = Objects.requireNonNullElse(
                Reading.of(
                                () -> NameConflicts.withoutNew(calls, facts.mirror(), topics, scope::means)
                                        .copies(),
                                limit)
                        .value(),
                Map.of());
        Set<String> names = new TreeSet<>(facts.mirror().own().keySet());
        scope.topics(topics).forEach(topic -> names.add(topic.name()));
        names.removeAll(copies.keySet());
        List<String> unmatched = patterns.unmatchedBy(names);
        if (!unmatched.isEmpty()) {
            return DiffOutcome.refused(
                    "NO_TOPIC",
                    "no topic of the mirror matches " + String.join(", ", unmatched) + "; its topics are: "
                            + NameList.of(names).stored());
        }
        names.removeIf(name -> !patterns.isEmpty() && !patterns.matches(name));
        return read(new DiffReads(
                calls,
                facts,
                sizes(topics, names),
                topics.unavailable(),
                names::contains,
                groups.status().lastMs(),
                acls::read,
                limit));
    }

    private static Map<String, TopicComparison.Topic> sizes(SourceTopics topics, Set<String> names) {
        Map<String, TopicComparison.Topic> sizes = new HashMap<>();
        names.forEach(name -> Optional.ofNullable(topics.topics().get(name))
                .ifPresent(topic -> sizes.put(
                        name,
                        new TopicComparison.Topic(topic.id(), topic.partitions().size()))));
        return sizes;
    }

    private RecordValue.Outcome read(DiffReads reads) {
        List<Subject> subjects = new ArrayList<>();
        List<Unread> unread = new ArrayList<>();
        for (String name : request.subjects()) {
            Subject.of(name)
                    .ifPresentOrElse(
                            subjects::add,
                            () -> unread.add(new Unread(
                                    name,
                                    Side.DESTINATION,
                                    "the daemon's release does not support this subject",
                                    "upgrade the daemons, or omit the subject with --only")));
        }
        List<Difference> differences = new ArrayList<>();
        for (Part part : reads.compare(subjects)) {
            differences.addAll(part.differences());
            unread.addAll(part.unread());
        }
        unread.replaceAll(one -> new Unread(
                one.subject(),
                one.side(),
                calls.state().completed(one.text()),
                calls.state().completed(one.remedy())));
        differences.replaceAll(one -> new Difference(
                one.subject(),
                one.name(),
                one.kind(),
                one.source(),
                one.destination(),
                calls.state().completed(one.note()),
                one.intended()));
        DiffAnswer found = new DiffAnswer(subjects, differences, unread, Map.of());
        return DiffOutcome.done(found, CODEC.encode(found));
    }
}
