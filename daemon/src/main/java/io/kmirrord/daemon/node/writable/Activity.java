// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.writable;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a load balancer whether the clients of a mirror's topics belong on this cluster. Immutable.
 *
 * @param sinceMs wall clock of the command that made this cluster the active one; 0 if it is the standby; empty if a load balancer
 *     must keep the value that it has
 */
public record Activity(Role role, OptionalLong sinceMs) {
    /** The activity of a mirror that does not exist on this cluster. */
    public static final Activity NONE = new Activity(Role.NONE, OptionalLong.empty());

    /** The longest time for which a partition that cannot open keeps the clients of all other partitions on a lost cluster. */
    static final long OPENING_MS = 60_000;

    /** The role of this cluster for a mirror's topics. The names are public, in lower case. */
    public enum Role {
        /** All topics are stopped and open. */
        ACTIVE,
        /** All topics are being stopped, and a partition is still fenced. */
        OPENING,
        /** A switchover to another cluster holds a topic. */
        CLOSED,
        /** All topics are mirrored, or open only for a drill. */
        STANDBY,
        /** Only some topics are stopped, or all were stopped without a move. */
        MIXED,
        /** No topic exists. */
        NONE
    }

    /**
     * Derives the activity of a mirror's topics from the fences and holds in force, both keyed by topic id. Pure.
     *
     * @param retired the topics that were stopped without a move
     */
    static Activity of(
            Collection<DesiredTopic> topics,
            Set<String> drilled,
            Set<String> retired,
            Map<UUID, Fence> fences,
            Map<UUID, Hold> holds,
            long nowMs) {
        List<Role> roles = new ArrayList<>();
        long sinceMs = 0;
        boolean partlyOpen = false;
        for (DesiredTopic topic : topics) {
            UUID id = topic.topicId();
            Fence fence = id == null ? null : fences.get(id);
            if (topic.state() != Desired.STOPPED || drilled.contains(topic.topic())) {
                roles.add(Role.STANDBY);
            } else if (fence != null) {
                roles.add(ofStopped(topic, fence, holds.get(id)));
                sinceMs = Math.max(sinceMs, retired.contains(topic.topic()) ? 0 : topic.atMs());
                partlyOpen |=
                        fence.phase() == Phase.STOPPED || fence.exceptions().containsValue(Phase.STOPPED);
            }
        }
        Role role = ofAll(Set.copyOf(roles));
        if (sinceMs == 0 && (role == Role.ACTIVE || role == Role.OPENING)) {
            return new Activity(Role.MIXED, OptionalLong.empty());
        }
        if (role == Role.ACTIVE || (role == Role.OPENING && partlyOpen && nowMs - sinceMs > OPENING_MS)) {
            return new Activity(role, OptionalLong.of(sinceMs));
        }
        // Retired topics stay stopped, so a standby need not mirror every topic. A majority of stopped topics never
        // makes a cluster active.
        boolean standby = 2 * Collections.frequency(roles, Role.STANDBY) > roles.size();
        return new Activity(role, standby ? OptionalLong.of(0) : OptionalLong.empty());
    }

    private static Role ofStopped(DesiredTopic topic, Fence fence, @Nullable Hold hold) {
        boolean open = fence.phase() == Phase.STOPPED
                && fence.exceptions().values().stream().allMatch(phase -> phase == Phase.STOPPED);
        if (!open) {
            // Another mirror may have started the topic since then.
            return fence.generation() > topic.generation() ? Role.STANDBY : Role.OPENING;
        }
        return hold == null || hold.step() == Hold.Step.RELEASED ? Role.ACTIVE : Role.CLOSED;
    }

    private static Role ofAll(Set<Role> roles) {
        if (roles.contains(Role.STANDBY)) {
            return roles.size() == 1 ? Role.STANDBY : Role.MIXED;
        }
        return Stream.of(Role.CLOSED, Role.OPENING, Role.ACTIVE)
                .filter(roles::contains)
                .findFirst()
                .orElse(Role.NONE);
    }
}
