// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.TopicOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The topics and groups that each producer's transactions have used. A transaction is whole if all its topics fail over to the
 * same point, so topics without a link between them can have different points. Confined to one thread.
 */
public final class Links {
    private enum Kind {
        PRODUCER,
        TRANSACTIONAL_ID,
        INPUT,
        OUTPUT,
        /** A topic that the recording does not have, by its name on the source. A later recording may have it. */
        OUTSIDE,
        GROUP
    }

    private record Node(Kind kind, String name) {}

    private record Link(long producerId, Node node) {}

    /** With the journal offset of the last round that had the link. */
    private final Map<Link, Long> links = new HashMap<>();

    /** The groups that commit outside of transactions, likewise. */
    private final Map<String, Long> plainGroups = new HashMap<>();

    /**
     * Topics that transactions or a declared order connect, with the groups whose offsets they commit. Immutable.
     *
     * @param topics in order, like {@code groups}
     * @param linked false for a single topic that no transaction or order uses
     */
    public record TopicSet(List<String> topics, List<String> groups, boolean linked) {
        public TopicSet {
            topics = List.copyOf(topics);
            groups = List.copyOf(groups);
        }
    }

    /** Records a round at an offset of the journal. */
    public void add(Round round, List<TopicPartition> partitions, long offset) {
        List<Round.Transaction> pending =
                round.base() == null ? List.of() : round.base().pending();
        for (List<Round.Transaction> transactions : List.of(pending, round.prepared())) {
            for (Round.Transaction one : transactions) {
                if (one.name() != null || !one.partitions().isEmpty()) {
                    add(one.producerId(), Kind.TRANSACTIONAL_ID, one.label(), offset);
                }
                one.outside().forEach(topic -> add(one.producerId(), Kind.OUTSIDE, topic, offset));
                one.partitions()
                        .forEach(number -> add(
                                one.producerId(),
                                Kind.OUTPUT,
                                partitions.get(number).topic(),
                                offset));
            }
        }
        for (Round.Commit commit : round.commits()) {
            if (commit.producerId() == Round.Commit.PLAIN) {
                commit.offsets().forEach(one -> plainGroups.put(one.group(), offset));
            } else {
                commit.outside().forEach(topic -> add(commit.producerId(), Kind.OUTSIDE, topic, offset));
                for (Round.Offset one : commit.offsets()) {
                    add(
                            commit.producerId(),
                            Kind.INPUT,
                            partitions.get(one.partition()).topic(),
                            offset);
                    add(commit.producerId(), Kind.GROUP, one.group(), offset);
                }
            }
        }
    }

    private void add(long producerId, Kind kind, String name, long offset) {
        links.put(new Link(producerId, new Node(kind, name)), offset);
    }

    /** Forgets the links that only rounds below an offset of the journal had. */
    public void trim(long offset) {
        links.values().removeIf(last -> last < offset);
        plainGroups.values().removeIf(last -> last < offset);
    }

    public int size() {
        return links.size() + plainGroups.size();
    }

    /** Returns the topics that transactions consume. */
    Set<String> inputs() {
        return names(Kind.INPUT);
    }

    /** Returns the topics that transactions write to. */
    Set<String> outputs() {
        return names(Kind.OUTPUT);
    }

    /** Returns the groups whose offsets transactions commit. */
    public Set<String> groups() {
        return names(Kind.GROUP);
    }

    /** Returns the groups that have committed, but never in a transaction. */
    public Set<String> plainGroups() {
        Set<String> plain = new HashSet<>(plainGroups.keySet());
        plain.removeAll(groups());
        return plain;
    }

    private Set<String> names(Kind kind) {
        return links.keySet().stream()
                .map(Link::node)
                .filter(node -> node.kind() == kind)
                .map(Node::name)
                .collect(Collectors.toSet());
    }

    /** Divides topics into their sets, ordered by their first topic. Other recorded topics connect too, but are not listed. */
    public List<TopicSet> sets(Collection<String> topics, TopicNames names, TopicOrder order) {
        Set<String> wanted = Set.copyOf(topics);
        Map<Node, Node> parents = new HashMap<>();
        for (Link link : links.keySet()) {
            Node producer = new Node(Kind.PRODUCER, Long.toString(link.producerId()));
            Optional<Node> used = switch (link.node().kind()) {
                case INPUT -> Optional.of(topic(link.node().name()));
                case OUTSIDE ->
                    names.local(link.node().name()).filter(wanted::contains).map(Links::topic);
                default -> Optional.of(link.node());
            };
            used.ifPresent(node -> parents.put(root(parents, producer), root(parents, node)));
        }
        for (List<List<String>> stages : order.stages(topics)) {
            Node first = topic(stages.get(0).get(0));
            stages.stream()
                    .flatMap(List::stream)
                    .forEach(name -> parents.put(root(parents, topic(name)), root(parents, first)));
        }
        Map<Node, List<String>> groups = new HashMap<>();
        for (String group : new TreeSet<>(groups())) {
            groups.computeIfAbsent(root(parents, new Node(Kind.GROUP, group)), key -> new ArrayList<>())
                    .add(group);
        }
        Map<Node, List<String>> sets = new LinkedHashMap<>();
        new TreeSet<>(topics)
                .forEach(name -> sets.computeIfAbsent(root(parents, topic(name)), key -> new ArrayList<>())
                        .add(name));
        Set<Node> linked = Set.copyOf(parents.values());
        return sets.entrySet().stream()
                .map(set -> new TopicSet(
                        set.getValue(), groups.getOrDefault(set.getKey(), List.of()), linked.contains(set.getKey())))
                .toList();
    }

    private static Node topic(String name) {
        return new Node(Kind.OUTPUT, name);
    }

    private static Node root(Map<Node, Node> parents, Node node) {
        List<Node> path = new ArrayList<>();
        Node root = node;
        for (Node parent = parents.get(root); parent != null && !parent.equals(root); parent = parents.get(root)) {
            path.add(root);
            root = parent;
        }
        for (Node passed : path) {
            parents.put(passed, root);
        }
        return root;
    }
}
