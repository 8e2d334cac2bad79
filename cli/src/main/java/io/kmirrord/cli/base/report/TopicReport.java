// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.facts.Reason;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * State of a mirror topic. Immutable.
 *
 * @param desired state that the operator requested
 * @param since in UTC, when the operator requested it
 * @param reason why it cannot be mirrored as a whole; empty if it can
 */
public record TopicReport(
        String topic,
        @Nullable String topicId,
        String desired,
        long generation,
        int revision,
        boolean overwriteLocal,
        boolean confirmCut,
        String since,
        String reason,
        List<PartitionReport> partitions,
        @JsonIgnore boolean deleted) {

    /** @param evidence of the topic's partitions, in order */
    static TopicReport of(
            Observation seen, StateView.DesiredTopic desired, List<PartitionEvidence> evidence, int maxAttempts) {
        var states = seen.facts().statesOf(desired.topicId());
        DestinationTopic topic = seen.topics().get(desired.topic());
        var id = desired.topicId();
        var partitions = evidence.stream()
                .filter(one -> one.partition() != PartitionEvidence.WHOLE_TOPIC)
                .map(one -> PartitionReport.of(seen, desired, one, maxAttempts))
                .toList();
        return new TopicReport(
                desired.topic(),
                id == null ? null : id.toString(),
                desired.state().name(),
                desired.generation(),
                desired.desired().revision(),
                desired.desired().overwriteLocal(),
                desired.desired().confirmCut(),
                Durations.utc(desired.atMs()),
                Reason.ofTopic(desired, !states.isEmpty(), topic),
                partitions,
                Reason.isDeleted(desired, !states.isEmpty(), topic));
    }

    TopicReport onlyFailed() {
        return with(partitions.stream().filter(PartitionReport::isFailed).toList());
    }

    /** Returns this report if the name is the topic's, a copy with one partition if the name is that partition's, and otherwise null. */
    @Nullable
    TopicReport only(String name) {
        if (name.equals(topic)) {
            return this;
        }
        var named = partitions.stream()
                .filter(row -> name.equals(topic + "-" + row.partition()))
                .toList();
        return named.isEmpty() ? null : with(named);
    }

    private TopicReport with(List<PartitionReport> some) {
        return new TopicReport(
                topic,
                topicId,
                desired,
                generation,
                revision,
                overwriteLocal,
                confirmCut,
                since,
                reason,
                some,
                deleted);
    }

    /** Returns when its partitions entered their states, and when the desired state was requested. */
    public String history() {
        return partitions.stream()
                .map(row -> topic + "-" + row.partition() + " is " + row.state()
                        + (row.since() == null ? "" : " since " + row.since()))
                .collect(Collectors.joining(", ", "", "; it was requested to be " + desired + " at " + since));
    }

    boolean isFailed() {
        return deleted || partitions.stream().anyMatch(PartitionReport::isFailed);
    }
}
