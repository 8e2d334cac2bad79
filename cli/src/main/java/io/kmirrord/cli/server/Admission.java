// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rejects a request that is invalid or beyond a limit before Kafka or a daemon works on it. For one thread. */
record Admission(Input input, String mirror, boolean administrator) {
    /** Kafka authorizes each name that a team sends. */
    private static final int MAX_TEAM_ITEMS = 1_000;

    private static final int MAX_ITEMS = 10_000;
    private static final int MAX_STOPS = 20;

    /** @param own the number of the mirror's topics, all of which a request may name */
    void requireCounts(int own) {
        int limit = Math.max(own, administrator ? MAX_ITEMS : MAX_TEAM_ITEMS);
        input.values().forEach((field, value) -> {
            if (value.size() > limit) {
                throw CliError.API_BAD_REQUEST.with(
                        field.key + " has " + value.size() + " entries; accepted: up to " + limit);
            }
        });
    }

    /** Throws STATE_QUOTA if a change must wait. Every accepted request stores a receipt, even if it changes nothing. */
    void requireQuota(Destination state, long nowMs) {
        // Only a new offset gap makes a repeated failover write desired states.
        if (input.isFailover() && (!input.has(Field.OFFSET_GAP) || !state.read(this::rewritesStops))) {
            return;
        }
        boolean ends = input.route() == Route.END_DRILL || input.has(Field.STOP);
        boolean move = ends
                || EnumSet.of(Route.PROMOTE, Route.SWITCHOVER, Route.FAILBACK, Route.DELETE)
                        .contains(input.route());
        if ((administrator && move) || state.read(this::restoresService)) {
            return;
        }
        StateQuota quota = state.read(view -> StateQuota.of(view, mirror, nowMs));
        if (administrator) {
            quota.require();
        } else if (ends) {
            quota.requireWithReserve();
        } else {
            quota.requireForTeam();
        }
    }

    /** Returns whether a team keeps rewriting the stops of topics that it has already failed over. */
    private boolean rewritesStops(StateView view) {
        Predicate<String> selected = Snapshot.wanted(Patterns.parse(input.list(Field.TOPICS)));
        Map<String, StateView.DesiredTopic> topics = view.topics(mirror);
        topics.keySet().removeIf(selected.negate());
        boolean opens = topics.values().stream().anyMatch(topic -> topic.state() != Desired.STOPPED)
                || view.drilled(mirror).stream().anyMatch(selected);
        if (administrator || (input.isFailover() && opens)) {
            return false;
        }
        Map<String, Integer> stops = new HashMap<>();
        for (StateRecord record : view.records()) {
            if (record.key() instanceof RecordKey.MirrorTopic key
                    && key.mirror().equals(mirror)
                    && topics.containsKey(key.topic())
                    && topics.get(key.topic()).generation() == key.generation()
                    && record.value() instanceof RecordValue.MirrorTopic value
                    && value.desired() == Desired.STOPPED) {
                stops.merge(key.topic(), 1, Integer::sum);
            }
        }
        return stops.values().stream().anyMatch(count -> count > MAX_STOPS);
    }

    /** Returns whether it resumes a paused topic or retries a failed stop. */
    private boolean restoresService(StateView view) {
        if (input.route() != Route.RESUME && input.route() != Route.RECOVER) {
            return false;
        }
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        TopicPatterns patterns = Patterns.parse(input.list(Field.TOPICS));
        // A request that its operation rejects could be repeated indefinitely.
        if (!patterns.unmatchedBy(facts.topics().keySet()).isEmpty()) {
            return false;
        }
        List<StateView.DesiredTopic> selected = DesiredStatePlan.matching(facts, patterns);
        Stream<StateView.DesiredTopic> stopped = selected.stream().filter(topic -> topic.state() == Desired.STOPPED);
        return input.route() == Route.RESUME
                ? selected.stream().anyMatch(topic -> topic.state() == Desired.PAUSED)
                        && stopped.map(StateView.DesiredTopic::topic).noneMatch(patterns.literals()::contains)
                : stopped.flatMap(topic -> facts.statesOf(topic.topicId()).values().stream())
                                .anyMatch(partition -> partition.state() == StateName.FAILED)
                        && !rewritesStops(view);
    }
}
