// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.CutOwed;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.MinInSync;
import io.kmirrord.model.view.ReadinessSummary;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.model.view.TombstoneHistory;
import io.kmirrord.statemachine.Anchor;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Gaps;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The components that stored records have gained, and their values in the records of earlier releases. Thread-safe. */
final class AddedComponents {
    record Added(Class<?> type, String name, @Nullable Object absent) {}

    /** A component that is neither listed here nor derived in {@link #upgrade} is required. */
    static final List<Added> ALL = List.of(
            new Added(RecordValue.Mirror.class, "edition", 0),
            new Added(RecordValue.MirrorTopic.class, "seenEnds", Map.of()),
            new Added(RecordValue.MirrorTopic.class, "chosenStarts", Map.of()),
            new Added(RecordValue.MirrorTopic.class, "rewind", null),
            new Added(RecordValue.MirrorTopic.class, "offsetGap", 0),
            new Added(RecordValue.Operation.class, "omittedTopics", 0),
            new Added(RecordValue.Operation.class, "tracksStandby", false),
            new Added(RecordValue.Heartbeat.class, "problem", ""),
            new Added(RecordValue.Heartbeat.class, "allowedAddresses", null),
            new Added(RecordValue.Heartbeat.class, "requests", List.of()),
            new Added(RecordValue.Heartbeat.class, "coordinated", Map.of()),
            new Added(RecordValue.Heartbeat.class, "forgotten", List.of()),
            new Added(RecordValue.Heartbeat.class, "holds", List.of()),
            new Added(RecordValue.Heartbeat.class, "moved", List.of()),
            new Added(RecordValue.Heartbeat.class, "rehearsal", Rehearsal.NONE),
            new Added(RecordValue.Heartbeat.class, "bridge", BridgeCondition.NONE),
            new Added(RecordValue.Heartbeat.class, "salvageRoom", -1),
            new Added(HeldTopics.class, "failover", false),
            new Added(BridgeCondition.class, "version", ""),
            new Added(BridgeCondition.class, "allowedTopics", List.of()),
            new Added(Coordinated.class, "pointAgeMs", -1),
            new Added(Coordinated.class, "readiness", ReadinessSummary.NONE),
            new Added(Memory.class, "gaps", Gaps.NONE),
            new Added(Memory.class, "failedRevision", -1),
            new Added(Memory.class, "cuts", Cuts.NONE),
            new Added(Memory.class, "heldSinceMs", 0),
            new Added(Memory.class, "heldStart", 0),
            new Added(Memory.class, "chosenStart", 0),
            new Added(Memory.class, "firstOffset", 0),
            new Added(Memory.class, "anchor", Anchor.NONE),
            new Added(Memory.class, "reversedStart", 0),
            new Added(Memory.class, "highestSourceEpoch", -1),
            new Added(Memory.class, "offsetGaps", OffsetGaps.NONE),
            new Added(Memory.class, "continuity", Continuity.NONE),
            new Added(Memory.class, "mayStartOver", false),
            new Added(Position.class, "lastBatch", ""),
            new Added(TombstoneHistory.AfterStop.class, "configs", CleanerConfigs.NONE),
            new Added(CleanerConfigs.class, "settledMs", 0L),
            new Added(CleanerConfigs.class, "restored", false),
            new Added(RecordValue.Salvage.class, "origin", SalvageOrigin.NONE),
            // Not stored if null.
            new Added(DrillEnd.class, "rewind", null),
            new Added(Gaps.class, "trailing", null),
            new Added(Cuts.class, "stoppedEnd", 0),
            new Added(VerifyPass.class, "sourceOnly", 0),
            new Added(VerifyPass.class, "keysTo", 0),
            new Added(VerifyPass.class, "followUp", false),
            new Added(CopyDifference.class, "onSource", false),
            new Added(CopyDifference.class, "earlier", false),
            new Added(DaemonRequest.StartRequest.class, "confirmedLoss", 0),
            new Added(DaemonRequest.StartRequest.class, "replaceEmpty", false),
            new Added(DaemonRequest.StartRequest.class, "confirmConsumers", false),
            new Added(DaemonRequest.StartRequest.class, "acceptWiderAccess", false),
            new Added(DaemonRequest.StartRequest.class, "fromMs", DaemonRequest.StartRequest.EARLIEST),
            new Added(DaemonRequest.CheckRequest.class, "start", false),
            new Added(DaemonRequest.PromotionCheck.class, "assessed", false),
            new Added(DaemonRequest.ScopedFailover.class, "offsetGap", DaemonRequest.ScopedFailover.SAME_GAP),
            new Added(DaemonRequest.ScopedFailover.class, "smallerGaps", Map.of()),
            new Added(DaemonRequest.ScopedFailover.class, "sets", DaemonRequest.ScopedFailover.Sets.ALL_OR_NONE),
            new Added(RecordValue.AclSync.class, "vanishedMs", Map.of()),
            new Added(RecordValue.GroupSync.class, "cutsOwed", List.of()),
            new Added(RecordValue.GroupSync.class, "ownPlaces", List.of()),
            new Added(RecordValue.GroupSync.class, "groups", List.of()),
            new Added(RecordValue.GroupSync.class, "localGroups", List.of()),
            new Added(RecordValue.GroupSync.class, "firstEnds", Map.of()),
            // An earlier mirrorctl has no such option.
            new Added(DaemonRequest.PromotionCheck.class, "confirmConsumers", true),
            new Added(SyncedGroup.class, "vanishedMs", 0),
            new Added(CutOwed.class, "seen", -1),
            new Added(RecordValue.ConfigSync.class, "origins", ConfigOrigins.NONE),
            new Added(RecordValue.ConfigSync.class, "drift", ConfigDrift.NONE),
            new Added(ConfigOrigins.class, "minInSync", MinInSync.NONE),
            new Added(ConfigOrigins.Reversal.class, "declared", Map.of()),
            new Added(Skipped.class, "offsets", null),
            new Added(Skipped.class, "clauses", null),
            new Added(RpoLimit.class, "releaseAfterMs", 0),
            new Added(RpoLimit.class, "provenUntilRelease", false),
            new Added(RpoLimit.class, "pending", false),
            new Added(RpoReport.class, "enforced", List.of()),
            new Added(RpoReport.Alarm.class, "released", false));

    private static final Map<Class<?>, List<Added>> BY_TYPE = ALL.stream().collect(Collectors.groupingBy(Added::type));

    /** Cached, because the JDK creates them on every call. */
    private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

    private AddedComponents() {}

    /** Completes the JSON of a value, and of all records within it. JSON of the wrong shape is left for the mapper to reject. */
    static void supply(JsonNode json, Type type, ObjectMapper mapper) {
        if (type instanceof ParameterizedType listOrMap) {
            Type[] arguments = listOrMap.getActualTypeArguments();
            json.forEach(element -> supply(element, arguments[arguments.length - 1], mapper));
        } else if (type instanceof Class<?> record && json instanceof ObjectNode object && record.isRecord()) {
            for (Added added : BY_TYPE.getOrDefault(record, List.of())) {
                if (!object.has(added.name())) {
                    object.set(added.name(), mapper.valueToTree(added.absent()));
                }
            }
            // Also within the defaults, which lack the components that are not stored if null.
            for (RecordComponent component : COMPONENTS.computeIfAbsent(record, Class::getRecordComponents)) {
                supply(object.path(component.getName()), component.getGenericType(), mapper);
            }
            upgrade(object, record);
        }
    }

    /** Supplies the values that depend on the stored ones. */
    private static void upgrade(ObjectNode value, Class<?> type) {
        if (type == RecordValue.Mirror.class) {
            // Earlier releases followed every pattern of a mirror once anything of it was started.
            value.putIfAbsent(
                    "started", value.hasNonNull("sourceClusterId") ? value.get("includes") : value.arrayNode());
        } else if (type == RecordValue.GroupSync.class && !value.has("revision")) {
            value.put(
                    "revision",
                    value.path("partitions").size() + value.path("cutsFollowed").size());
        } else if (type == Failure.class && value.path("code").asText().equals("CONTROLLER_UNSERVED")) {
            value.put("code", FailureCode.BRIDGE_UNAVAILABLE.name());
        }
    }
}
