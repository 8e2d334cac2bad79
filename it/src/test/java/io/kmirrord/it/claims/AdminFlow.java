// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.AdminStep.Kind;
import io.kmirrord.it.fixture.Site;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The roles of both clusters in a history with another administrator, and the changes to their topics. Not thread-safe. */
final class AdminFlow {
    static final List<Duration> OLD_AND_NEW = List.of(Option.OLD_AGE, Duration.ZERO);

    private final AdminScenario scenario;
    private final History history;
    private final PlainClients clients = new PlainClients();
    private final Set<String> changed = new TreeSet<>();
    private final Set<String> changedWhileMirrored = new HashSet<>();
    private final Set<String> repaired = new HashSet<>();
    private final Set<String> unseen = new HashSet<>();
    private final Set<String> createdOnAStandby = new HashSet<>();
    private final Map<String, Set<String>> changedByCluster = new HashMap<>();
    private Administrator active;
    private Administrator standby;
    private Operator operator;

    AdminFlow(AdminScenario scenario, Testbed testbed, History history) {
        this.scenario = scenario;
        this.history = history;
        this.active = administrator("west", testbed.west(), "");
        this.standby = administrator(
                "east", testbed.east(), scenario.options().contains(Option.PREFIX) ? Option.TOPIC_PREFIX : "");
        this.operator = new Operator(testbed.namedClusters(), "east", scenario.mirror(), history);
    }

    private Administrator administrator(String name, Site site, String topicPrefix) {
        Observer cluster = new Observer(
                name,
                site.cluster().bootstrapServers(),
                site.offsets().admin(),
                topicPrefix,
                topic -> topic.startsWith(scenario.mirror() + "."));
        return new Administrator(site, cluster, history);
    }

    AdminScenario scenario() {
        return scenario;
    }

    History history() {
        return history;
    }

    PlainClients clients() {
        return clients;
    }

    Administrator active() {
        return active;
    }

    Administrator standby() {
        return standby;
    }

    /** Returns the operator of the mirror that replicates, or that did so last. */
    Operator operator() {
        return operator;
    }

    /** Makes the change of a step. The applications then write to the topic, unless a move is running. */
    void change(AdminStep step, boolean duringMove) {
        String topic = scenario.topic(step.topic());
        Administrator target = step.onActive() ? active : standby;
        if (step.kind() == Kind.COLLIDE) {
            standby.create(Administrator.colliding(topic), 1, Map.of());
            create(active, step);
        } else if (step.kind() == Kind.CREATE) {
            delete(target, topic);
            create(target, step);
        } else if (step.kind() == Kind.DELETE) {
            delete(target, topic);
        } else if (target.has(topic)) {
            String policy = target.cluster().configs(topic).get("cleanup.policy");
            switch (step.kind()) {
                case WIDEN -> target.widen(topic, 1 + step.choice() % 2);
                case CONFIGURE -> target.configure(topic, List.of(step.config()));
                case RESET_CONFIGS -> target.resetConfigs(topic);
                default -> throw new IllegalArgumentException(step + " is not a change");
            }
            noteChange(target, topic);
            unseen.add(topic);
            // A mirror delays another policy, because it removes records that the old one keeps.
            if (isMirrored()
                    && !Objects.equals(policy, target.cluster().configs(topic).get("cleanup.policy"))) {
                noteChange(standby, topic);
            }
        }
        if (duringMove) {
            clients.release(TopicRules.of(active.cluster()));
        } else {
            write(topic::equals, OLD_AND_NEW);
        }
    }

    private void create(Administrator target, AdminStep step) {
        String topic = scenario.topic(step.topic());
        target.create(
                topic,
                1 + step.choice() % 3,
                scenario.topics().get(step.topic()).configs());
        noteChange(target, topic);
        if (target.equals(active)) {
            unseen.add(topic);
        } else {
            createdOnAStandby.add(topic);
        }
    }

    void delete(Administrator target, String topic) {
        if (target.has(topic)) {
            target.delete(topic);
            noteChange(active, topic);
            noteChange(standby, topic);
            if (target.equals(active)) {
                clients.forget(topic);
            }
        }
    }

    private void noteChange(Administrator target, String topic) {
        changed.add(topic);
        repaired.remove(topic);
        if (isMirrored()) {
            changedWhileMirrored.add(topic);
        }
        changedByCluster
                .computeIfAbsent(target.cluster().name(), name -> new HashSet<>())
                .add(topic);
    }

    /** Writes to the active cluster, where only a topic's own configs may reject it. */
    void write(Predicate<String> selected, List<Duration> ages) {
        Map<String, TopicRules> topics = TopicRules.of(active.cluster());
        topics.keySet().removeIf(selected.negate());
        for (PlainClients.Rejection rejection : clients.write(active.cluster(), topics, ages)) {
            if (rejection.isAdmittedBy(topics)) {
                history.violation("the active cluster " + active.cluster().name() + " rejects a write: " + rejection);
            }
        }
    }

    /** Stops a topic, unless the mirror does not replicate it. */
    void stop(String topic) {
        String local = standby.cluster().local(topic);
        if (Operator.elements(operator.describe().path("topics")).stream()
                .anyMatch(described -> Flow.replicates(described, local))) {
            operator.run("stop", "--topics", local, "--yes");
        }
    }

    /** Returns the topics in a text that the administrator has changed, unless they were {@link #repaired}. */
    List<String> changedAmong(String text) {
        return changed.stream()
                .filter(topic -> text.contains(topic) && !repaired.contains(topic))
                .toList();
    }

    /** The topic was replicated from scratch, so earlier changes no longer excuse damage to this standby. */
    void repaired(String topic) {
        repaired.add(topic);
    }

    /** Takes the name on either cluster. */
    boolean wasCreatedOnAStandby(String name) {
        return createdOnAStandby.stream().anyMatch(name::endsWith);
    }

    boolean wasChangedWhileMirrored(String topic) {
        return changedWhileMirrored.contains(topic);
    }

    boolean wasChangedOnStandby(String topic) {
        return changedByCluster.getOrDefault(standby.cluster().name(), Set.of()).contains(topic);
    }

    /** Returns whether the topic has a change that only a comparison with the source reveals, and possibly no comparison has run since. */
    boolean isUnseen(String topic) {
        return unseen.contains(topic);
    }

    void settled() {
        unseen.clear();
        clients.settled();
    }

    boolean isMirrored() {
        return operator.cluster().equals(standby.cluster().name());
    }

    void moveApplications() {
        Administrator former = active;
        active = standby;
        standby = former;
        clients.moveTo(active.cluster());
    }

    /** The standby now has a mirror of that name. */
    void reversed(String mirror) {
        repaired.clear();
        operator = operator.of(standby.cluster().name(), mirror);
    }
}
