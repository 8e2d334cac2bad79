// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Request for a promotion to the daemons, before anything is stopped.
 *
 * @param patterns which topics; empty: all of the mirror
 * @param expiresMs until when the daemons may wait for the end of the lag, wall clock
 */
public record PromotePlan(String mirror, TopicPatterns patterns, long expiresMs) {

    /**
     * Records to write.
     *
     * @param topics that would be stopped
     * @param request to wait for, empty if everything is stopped already
     */
    public record Decision(List<String> topics, List<StateRecord> records, Optional<RecordKey.Request> request) {}

    /**
     * Decides.
     *
     * @throws io.kmirrord.cli.io.CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES
     */
    public Decision decide(StateView view, Stamp stamp) {
        var topics = DesiredStatePlan.matching(MirrorSnapshot.of(view, mirror), patterns).stream()
                .filter(desired -> desired.state() != Desired.STOPPED)
                .map(StateView.DesiredTopic::topic)
                .toList();
        if (topics.isEmpty()) {
            return new Decision(topics, List.of(), Optional.empty());
        }
        var key = new RecordKey.Request(mirror, stamp.operationId());
        var records = new ArrayList<StateRecord>();
        records.add(stamp.operation(mirror, DesiredStateVerb.PROMOTE.toString(), topics));
        records.add(new StateRecord(key, new DaemonRequest.PromoteRequest(topics, expiresMs)));
        records.addAll(OpenRequests.forgotten(view, mirror, stamp.nowMs()));
        return new Decision(topics, records, Optional.of(key));
    }
}
