// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.claims.Standing.State;
import io.kmirrord.it.fixture.Site;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * The applications of a history with a second operator. They use one cluster for each topic, the active one, and leave it only when an
 * operator's command has moved them. Not thread-safe.
 */
final class Production implements AutoCloseable {
    private static final int PARTITIONS = 2;
    private static final int REJECTED = 3;

    private final TwoOperatorScenario scenario;
    private final Operator operator;
    private final Ledger ledger = new Ledger();
    private final Map<String, Observer> clusters;
    private final Writers writers;
    private final Map<String, Topic> topics = new TreeMap<>();

    private static final class Topic {
        private String active = "west";
        private Map<String, Standing> standings = Map.of();
        /** A move has not been rejected. The daemons can complete it after its command has ended. */
        private boolean moveOrdered;
        /** An operator has confirmed the truncation of the active cluster. */
        private boolean givenUp;
        /** A switchover has neither completed nor reopened its source, or a rewind waits for a consent. */
        private boolean mayBeClosed;
        /** What the other cluster accepts belongs to a drill. */
        private boolean drilled;
    }

    Production(TwoOperatorScenario scenario, Testbed testbed, Operator operator) {
        this.scenario = scenario;
        this.operator = operator;
        this.clusters = Map.of("west", observer("west", testbed.west()), "east", observer("east", testbed.east()));
        this.writers = new Writers(cluster("west"), scenario.mirror() + "-", ledger);
        scenario.topics().forEach(topic -> topics.put(topic, new Topic()));
    }

    private Observer observer(String name, Site site) {
        return new Observer(
                name,
                site.cluster().bootstrapServers(),
                site.offsets().admin(),
                "",
                topic -> topic.startsWith(scenario.mirror() + "-"));
    }

    private Observer cluster(String name) {
        return Objects.requireNonNull(clusters.get(name));
    }

    private Topic topic(String name) {
        return Objects.requireNonNull(topics.get(name));
    }

    static String other(String cluster) {
        return cluster.equals("west") ? "east" : "west";
    }

    String active(String topic) {
        return topic(topic).active;
    }

    boolean mayBeClosed(String topic) {
        return topic(topic).mayBeClosed;
    }

    /** As of the last change. */
    Standing standing(String cluster, String topic) {
        return topic(topic).standings.getOrDefault(cluster, new Standing(State.NO_MIRROR, ""));
    }

    void createTopics() {
        for (String topic : topics.keySet()) {
            answer(cluster("west")
                    .admin()
                    .createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())))
                    .all());
            writers.burst(new TopicPartition(topic, 0), 10);
        }
        transact();
    }

    /** Writes a transaction to both topics, if the scenario has any and one cluster is open for both. */
    void transact() {
        Set<String> used = topics.values().stream().map(topic -> topic.active).collect(Collectors.toSet());
        if (scenario.transactions()
                && used.size() == 1
                && topics.values().stream()
                        .noneMatch(topic -> topic.mayBeClosed || topic.moveOrdered || topic.givenUp)) {
            try (Writers producer = new Writers(cluster(used.iterator().next()), scenario.mirror() + "-", ledger)) {
                topics.keySet().forEach(topic -> producer.writeInTransaction(new TopicPartition(topic, 0)));
                producer.endTransaction(true);
            }
        }
    }

    /**
     * Notes what a command intends, and returns the action that takes its exit code; -1 stands for a command that was killed.
     *
     * @param advised whether it was printed as advice, which must never give up the active cluster
     */
    IntConsumer ordered(String cluster, List<String> line, boolean advised) {
        List<IntConsumer> endings = new ArrayList<>();
        topics.forEach((name, topic) -> {
            if (selects(line, name)) {
                endings.add(ordered(topic, standing(cluster, name), cluster.equals(topic.active), line, advised));
            }
        });
        return exitCode -> endings.forEach(ending -> ending.accept(exitCode));
    }

    static boolean selects(List<String> line, String topic) {
        int selection = line.indexOf("--topics");
        return selection < 0 || Stream.of(line.get(selection + 1).split(",")).anyMatch(topic::matches);
    }

    private static IntConsumer ordered(
            Topic topic, Standing standing, boolean onActive, List<String> line, boolean advised) {
        String verb = line.getFirst();
        if (onActive) {
            boolean givesUp = verb.equals("start") && line.contains("--confirm-loss") && !advised;
            return exitCode -> topic.givenUp |= givesUp && exitCode != REJECTED;
        }
        if (line.contains("--abort")) {
            return exitCode -> {
                topic.mayBeClosed &= exitCode != 0;
                topic.moveOrdered &= exitCode != 0;
            };
        }
        boolean moves = verb.matches("failover|promote|switchover")
                && !line.contains("--drill")
                && (standing.state() != State.STOPPED || topic.mayBeClosed);
        return exitCode -> {
            topic.moveOrdered |= moves && exitCode != REJECTED;
            topic.mayBeClosed |= moves && verb.equals("switchover") && exitCode != REJECTED && exitCode != 8;
            // A stop that cancels a failback opens the standby too, but moves nothing.
            topic.moveOrdered &= !verb.equals("start") && (!verb.equals("stop") || topic.mayBeClosed);
        };
    }

    /** Lets the applications follow a move, and write. The active cluster must accept that, whatever has just been run. */
    void resume(String event) {
        Map<String, JsonNode> described = new HashMap<>();
        clusters.keySet()
                .forEach(name -> described.put(
                        name, Operator.json(operator.quietly(List.of("--cluster", name, "describe", "-o", "json")))));
        topics.forEach((name, topic) -> {
            topic.standings = described.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, one -> Standing.of(one.getValue(), name)));
            follow(name, topic);
            write(name, topic, event);
        });
    }

    private void follow(String name, Topic topic) {
        String standby = other(topic.active);
        boolean opened = topic.moveOrdered && standing(standby, name).state() == State.STOPPED;
        if (opened || (topic.givenUp && standing(topic.active, name).state() == State.FOLLOWING)) {
            operator.history().add("the applications of " + name + " move to " + standby);
            topic.active = standby;
            topic.moveOrdered = false;
            topic.givenUp = false;
            topic.mayBeClosed = false;
            topic.drilled = false;
        }
        topic.drilled |= standing(other(topic.active), name).state() == State.DRILL;
    }

    private void write(String name, Topic topic, String event) {
        TopicPartition first = new TopicPartition(name, 0);
        BooleanSupplier accepted = () -> writers.isAccepted(cluster(topic.active), first);
        if (!accepted.getAsBoolean()
                && !(topic.mayBeClosed || topic.moveOrdered || topic.givenUp)
                && !Patience.until(Patience.CLAIM, accepted)) {
            throw new AssertionError("The active cluster %s rejects writes to %s after %s; %s"
                    .formatted(
                            topic.active,
                            name,
                            event,
                            operator.quietly(List.of("--cluster", topic.active, "describe"))
                                    .out()));
        }
        Observer standby = cluster(other(topic.active));
        if (topic.drilled) {
            topic.drilled = Writers.accepts(standby, first)
                    || standing(standby.name(), name).state() == State.DRILL;
        } else if (scenario.strays() && writers.isAccepted(standby, first)) {
            operator.history().add("a stray client writes to " + first + " on " + standby.name());
        }
    }

    /** Returns whether only the active cluster accepts writes to a topic, and the other one has exactly its records. */
    boolean hasStandby(String name) {
        String active = active(name);
        return standing(other(active), name).state() == State.FOLLOWING
                && !mayBeClosed(name)
                && records(active, name).equals(records(other(active), name));
    }

    private Map<Ledger.Position, String> records(String cluster, String topic) {
        Map<Ledger.Position, String> records = cluster(cluster).records(IsolationLevel.READ_UNCOMMITTED);
        records.keySet().removeIf(position -> !position.partition().topic().equals(topic));
        return records;
    }

    /** Returns the values of both clusters. A record that a mirror has replicated counts once. */
    private List<String> recovered(String topic) {
        Map<List<Object>, String> values = new HashMap<>();
        for (String cluster : clusters.keySet()) {
            TopicListing listed = answer(cluster(cluster).admin().listTopics().namesToListings())
                    .get(topic);
            if (listed != null) {
                records(cluster, topic)
                        .forEach((position, value) -> values.put(List.of(listed.topicId(), position, value), value));
            }
        }
        return List.copyOf(values.values());
    }

    /** Every acknowledged record is on its active cluster, in the topic of a replay, or in a salvage. No replay repeats a record. */
    void checkConservation() {
        Set<String> found = new HashSet<>();
        List<String> replayed = new ArrayList<>();
        StringBuilder salvaged = new StringBuilder();
        topics.forEach((name, topic) -> found.addAll(records(topic.active, name).values()));
        topics.keySet().forEach(name -> replayed.addAll(recovered(name + ".recovered")));
        for (String cluster : clusters.keySet()) {
            salvaged.append(Conservation.salvaged(operator.of(cluster, ""), scenario.mirror()));
        }
        operator.history()
                .add("of %d acknowledged records, %d are on the active cluster and %d were replayed"
                        .formatted(ledger.conserved().size(), found.size(), replayed.size()));
        if (Set.copyOf(replayed).size() < replayed.size()) {
            operator.history().violation("records were replayed twice");
        }
        found.addAll(replayed);
        Map<String, List<Long>> lost = Conservation.lost(ledger.conserved(), found, salvaged.toString());
        if (!lost.isEmpty()) {
            operator.history()
                    .violation(
                            "acknowledged records are not on the active cluster, in a replay or in a salvage: " + lost);
        }
    }

    @Override
    public void close() {
        writers.close();
    }
}
