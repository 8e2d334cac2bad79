// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeCommits;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeGroups;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * A mirror of topic {@code a} with a partition from 10 to 100 and an empty one, its groups on both sides, and the holder of the
 * transactional id.
 */
final class GroupsFixture {
    static final String MIRROR = "m";
    static final UUID A = new UUID(1, 1);
    static final TopicPartition A0 = new TopicPartition("a", 0);
    static final TopicPartition A1 = new TopicPartition("a", 1);

    final FakeStateTopic topic = new FakeStateTopic();
    final FakeGroups source = new FakeGroups();
    final FakeGroups here = new FakeGroups();
    /** The ids of the destination's topics. */
    final Map<String, UUID> ids = new HashMap<>(Map.of("a", A));

    /** Every log has only transaction markers from this offset on. */
    long markersFrom = Long.MAX_VALUE;

    int markerQueries;

    final AtomicLong nowMs = new AtomicLong(1_000);
    final AtomicReference<Object> holder = new AtomicReference<>();

    GroupsFixture(Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.bootstrap.servers", "source:9092");
        topic.put(
                new RecordKey.Mirror(MIRROR, 1, "op"),
                new RecordValue.Mirror(config, List.of("a"), List.of(), "source", 1, false, 0));
        generation(7);
        here.log(A0, 10, 100);
        here.log(A1, 0, 0);
        source.log(A0, 0, 100);
        source.log(A1, 0, 0);
    }

    /** Starts a generation in which both partitions are MIRRORING. */
    void generation(long generation) {
        topic.put(
                new RecordKey.MirrorTopic(MIRROR, "a", generation, 0, "op"),
                StateValues.topic(A, Desired.MIRRORING, false, false, 0));
        state(A0, generation, StateName.MIRRORING);
        state(A1, generation, StateName.MIRRORING);
    }

    /** Records a state under a single leadership; each call must pass a later state. */
    void state(TopicPartition partition, long generation, StateName state) {
        StateRecord record = RecordedStates.of(MIRROR, "a", A, partition.partition(), generation, state, null);
        topic.put(record.key(), record.value());
    }

    void cut(TopicPartition partition, long generation, long to) {
        cut(partition, generation, to, 100);
    }

    /** Truncates a log that ended at {@code end}. */
    void cut(TopicPartition partition, long generation, long to, long end) {
        String id = partition + "/" + generation + "-5-" + to;
        topic.put(
                new RecordKey.Salvage(MIRROR, id),
                new RecordValue.Salvage(
                        "a",
                        A,
                        partition.partition(),
                        generation,
                        5,
                        SalvageReason.ULE_RECOVERY,
                        "source",
                        to,
                        end,
                        1,
                        4,
                        100,
                        0,
                        1,
                        "host",
                        "/salvage",
                        0,
                        SalvageOrigin.NONE));
    }

    /** Records a state of generation 7 after a truncation from 100, whose salvage {@link #cut} lists. */
    void truncated(TopicPartition partition, StateName state, int to) {
        Cuts.Cut cut = new Cuts.Cut(new EffectId(7, 5, to), SalvageReason.PREPARING, to, 100, 4, 100);
        Memory memory = Memory.beginning(null).withCuts(new Cuts(1, 4, 100, List.of(cut)));
        EffectId id = new EffectId(7, 6, state == StateName.MIRRORING ? 1 : 2);
        topic.put(
                new RecordKey.MirrorPartitionState(MIRROR, A, partition.partition(), 7, 6),
                new RecordValue.MirrorPartitionState(
                        "a", new Recorded(id, state, "", state, memory, -1, null, -1, -1, null, 0, -1, 0)));
    }

    /** Returns a group sync. */
    GroupSync sync(GroupCommits holder, GroupType type, int node) {
        return new GroupSync(new GroupSync.Parts(
                new MirrorState(topic, topic, MIRROR, node, nowMs::get),
                () -> source,
                here,
                names -> ids,
                this::onlyMarkers,
                new FakeConfigs(),
                holder,
                type));
    }

    private Map<TopicPartition, Boolean> onlyMarkers(Map<TopicPartition, MarkerQuery.Range> ranges) {
        markerQueries++;
        return ranges.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().from() >= markersFrom));
    }

    FakeCommits commits() {
        return new FakeCommits(here, holder);
    }

    static CommittedOffset at(long offset, int epoch) {
        return new CommittedOffset(offset, epoch, "");
    }

    /** Records a stop of generation 7 that has appended everything up to its last mark. */
    void marked(TopicPartition partition, StateName state, long lmo, long mark) {
        Memory memory = Memory.beginning(null).withTouch(Touch.MIRRORED).withContact("source", 1);
        topic.put(
                new RecordKey.MirrorPartitionState(MIRROR, A, partition.partition(), 7, 9),
                new RecordValue.MirrorPartitionState(
                        "a",
                        new Recorded(
                                new EffectId(7, 9, state == StateName.STOPPED ? 2 : 1),
                                state,
                                "",
                                state,
                                memory,
                                -1,
                                new Position("source", 3, lmo, 9, 0),
                                9,
                                mark,
                                null,
                                0,
                                -1,
                                0)));
        here.log(partition, 0, mark + 1);
    }
}
