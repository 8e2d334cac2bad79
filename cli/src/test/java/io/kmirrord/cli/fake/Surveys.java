// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.codec.SurveyCodec;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A coordinator of this release on node 1 of a {@link FakeCluster}. */
public final class Surveys {
    private Surveys() {}

    /** Makes the daemon of node 1 the coordinator of every mirror. */
    public static void coordinate(FakeCluster cluster) {
        IntStream.range(0, StatePartitions.COUNT).forEach(partition -> cluster.state.lead(partition, 1));
        cluster.state.seed(new StateRecord(
                new RecordKey.Heartbeat(1),
                new RecordValue.Heartbeat(
                        2,
                        "host-1",
                        "0.8.0+0123456789ab",
                        true,
                        FakeCluster.NOW_MS - 2_000,
                        "",
                        null,
                        List.of(),
                        Map.of("west", Samples.coordinated(2_000)),
                        List.of(),
                        List.of(),
                        List.of(),
                        Rehearsal.NONE,
                        BridgeCondition.NONE,
                        -1)));
    }

    /** Responds to every request for source offsets with a survey. Replaces the cluster's reaction. */
    public static void answer(FakeCluster cluster, SourceSurvey survey) {
        coordinate(cluster);
        cluster.state.react(record -> response(record, survey));
    }

    /** Returns the coordinator's response to a record; nothing unless it is a request for source offsets. */
    public static List<StateRecord> response(StateRecord record, SourceSurvey survey) {
        return response(record, survey, PromotionOutlook.NONE);
    }

    /** Returns the same response, with a prediction for a promotion. */
    public static List<StateRecord> response(StateRecord record, SourceSurvey survey, PromotionOutlook promotion) {
        if (!(record.key() instanceof RecordKey.Request key && record.value() instanceof DaemonRequest.SurveyRequest)) {
            return List.of();
        }
        List<StateRecord> records = new ArrayList<>();
        for (RecordValue.Outcome part : OutcomeParts.split(new SurveyCodec().encode(survey), 1, survey.atMs())) {
            records.add(new StateRecord(
                    new RecordKey.RequestOutcome(key.mirror(), OutcomeParts.id(key.requestId(), records.size())),
                    part));
        }
        Map<String, String> details = new HashMap<>(promotion.details());
        details.putAll(OutcomeParts.announced(records.size()));
        records.add(new StateRecord(
                new RecordKey.RequestOutcome(key.mirror(), key.requestId()),
                new RecordValue.Outcome(true, "read", 1, survey.atMs(), details)));
        return Collections.unmodifiableList(records);
    }
}
