// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.daemon.node.writable.Activity.Role;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ActivityTest {
    private static final long GENERATION = 5;
    private static final long STOPPED_MS = 1_000;
    private static final long LATE_MS = STOPPED_MS + Activity.OPENING_MS + 1;

    private final List<DesiredTopic> topics = new ArrayList<>();
    private final Set<String> drilled = new HashSet<>();
    private final Set<String> retired = new HashSet<>();
    private final Map<UUID, Fence> fences = new HashMap<>();
    private final Map<UUID, Hold> holds = new HashMap<>();

    private UUID topic(String name, Desired desired, Phase phase) {
        UUID id = new UUID(1, topics.size());
        topics.add(new DesiredTopic(
                "west",
                name,
                id,
                new DesiredState(GENERATION, 1, desired, false, false, Map.of(), Map.of(), null, 0),
                STOPPED_MS));
        fences.put(id, new Fence("west", GENERATION, phase, -1, new TreeMap<>()));
        return id;
    }

    private void expect(long nowMs, Role role, OptionalLong sinceMs) {
        assertThat(Activity.of(topics, drilled, retired, fences, holds, nowMs)).isEqualTo(new Activity(role, sinceMs));
    }

    @Test
    void openTopicsAreActiveAlthoughAnotherWasDeleted() {
        fences.remove(topic("deleted", Desired.STOPPED, Phase.MIRRORING));
        expect(LATE_MS, Role.NONE, OptionalLong.empty());
        topic("a", Desired.STOPPED, Phase.STOPPED);
        expect(STOPPED_MS, Role.ACTIVE, OptionalLong.of(STOPPED_MS));
    }

    @Test
    void aStopMovesNoClientButDoesNotHoldBackAFailoverOfTheOtherTopics() {
        topic("a", Desired.STOPPED, Phase.STOPPED);
        retired.add("a");
        expect(LATE_MS, Role.MIXED, OptionalLong.empty());
        topic("b", Desired.STOPPED, Phase.STOPPED);
        expect(LATE_MS, Role.ACTIVE, OptionalLong.of(STOPPED_MS));
    }

    @Test
    void aDrillMovesNoClient() {
        topic("a", Desired.STOPPED, Phase.STOPPED);
        drilled.add("a");
        expect(LATE_MS, Role.STANDBY, OptionalLong.of(0));
    }

    @Test
    void aSingleTopicMovesNoClientInEitherDirection() {
        topic("a", Desired.STOPPED, Phase.STOPPED);
        topic("b", Desired.PAUSED, Phase.MIRRORING);
        expect(LATE_MS, Role.MIXED, OptionalLong.empty());
    }

    @Test
    void anIncompleteFailoverMovesClientsAfterADelayAndOnlyIfAPartitionIsOpen() {
        topic("offline", Desired.STOPPED, Phase.STOPPING);
        expect(LATE_MS, Role.OPENING, OptionalLong.empty());
        topic("a", Desired.STOPPED, Phase.STOPPED);
        expect(LATE_MS - 1, Role.OPENING, OptionalLong.empty());
        expect(LATE_MS, Role.OPENING, OptionalLong.of(STOPPED_MS));
    }

    @Test
    void aHeldTopicIsNotActiveUntilItIsReleased() {
        UUID id = topic("a", Desired.STOPPED, Phase.STOPPED);
        Hold hold = new Hold(1, Hold.Step.CLOSED, 0, "east", "cluster");
        holds.put(id, hold);
        expect(LATE_MS, Role.CLOSED, OptionalLong.empty());
        holds.put(id, hold.at(Hold.Step.RELEASED));
        expect(LATE_MS, Role.ACTIVE, OptionalLong.of(STOPPED_MS));
    }

    @Test
    void aTopicThatAnotherMirrorHasStartedIsAStandby() {
        fences.put(
                topic("a", Desired.STOPPED, Phase.STOPPED),
                new Fence("other", GENERATION + 1, Phase.MIRRORING, -1, new TreeMap<>()));
        expect(LATE_MS, Role.STANDBY, OptionalLong.of(0));
    }

    @Test
    void anUndoneFailoverReturnsTheClientsDespiteARetiredTopic() {
        topic("retired", Desired.STOPPED, Phase.STOPPED);
        topic("a", Desired.MIRRORING, Phase.MIRRORING);
        topic("b", Desired.MIRRORING, Phase.MIRRORING);
        expect(LATE_MS, Role.MIXED, OptionalLong.of(0));
    }
}
