// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.permission.Authorizer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** An in-memory destination, and mirrorctl connected to it. The clock advances only during prompts. Confined to one thread. */
public final class FakeCluster {
    public static final long NOW_MS = Instant.parse("2026-12-01T12:00:00Z").toEpochMilli();

    public final FakeStateTopic state = new FakeStateTopic();
    public final Map<String, DestinationTopic> topics = new TreeMap<>();
    public final Map<PartitionId, PartitionProgress> progress = new HashMap<>();
    /** Reports from a few minutes ago. */
    public final Map<PartitionId, PartitionProgress> earlier = new HashMap<>();
    /** First offsets that open transactions hold back. */
    public final Map<TopicPartition, Long> transactions = new HashMap<>();

    /** The partitions whose leader does not respond to the query for transactions. */
    public final Set<TopicPartition> unreported = new HashSet<>();

    /** Partitions with committed offsets, by group. */
    public final Map<String, Set<TopicPartition>> groups = new HashMap<>();

    /** The groups of {@link #groups} that have members; null if they cannot be listed. */
    public @Nullable Set<String> liveGroups = Set.of();

    public Runnable beforeListingGroups = () -> {};
    public Runnable beforeListingBrokers = () -> {};
    public Runnable beforeNamingCluster = () -> {};
    /** The result of a probe. */
    public boolean responds = true;
    /** Whether its addresses accept connections. */
    public boolean listens = true;

    /** Runs where a command would wait for the next heartbeat of a real cluster. */
    public Runnable insteadOfAwaitingHeartbeats = () -> {};

    /** Groups whose offsets cannot be read. */
    public Set<String> deniedGroups = Set.of();

    /** High watermarks; a partition without one does not respond. */
    public final Map<TopicPartition, Long> ends = new HashMap<>();
    /** A partition without offsets does not respond. */
    public final Map<TopicPartition, LogOffsets> offsets = new HashMap<>();

    public final Map<TopicPartition, Long> uploaded = new HashMap<>();

    public final Map<TopicPartition, Long> sizes = new HashMap<>();
    /** The result of every truncation check. */
    public Obstacle obstacle = Obstacle.NONE;
    /** The topics whose configs can be read. */
    public final Map<String, Integer> minInSync = new HashMap<>();
    /** The effective configs of the topics for which they can be read. */
    public final Map<String, Map<String, String>> configs = new HashMap<>();
    /** Evaluates the caller's permissions on this cluster and the others. */
    public final FakeAuthorizer authorizer = new FakeAuthorizer();
    /** The running brokers. */
    public Set<Integer> brokers = Set.of(1, 2);

    public Set<Integer> fencedBrokers = Set.of();

    private final AtomicInteger ids = new AtomicInteger();
    private @Nullable String typed = "west";
    private final Queue<String> turns = new ArrayDeque<>();
    private Duration typing = Duration.ZERO;
    private Instant now = Instant.ofEpochMilli(NOW_MS);
    private final InstantSource clock = () -> now;
    private @Nullable Supplier<RuntimeException> unreachable;
    private boolean createAsked;
    private boolean stateTopicMissing;
    private final Map<Object, FakeCluster> others = new HashMap<>();
    private @Nullable StateTopicConfig opened;
    private int openings;

    /** Makes subsequent attempts to open the destination fail with the given exception. */
    public void failOpening(Supplier<RuntimeException> failure) {
        unreachable = failure;
    }

    /** Sets the input for every prompt, which is initially the mirror's name; null simulates no terminal. */
    public void type(@Nullable String answer) {
        typed = answer;
    }

    /** Sets the input for the next prompts. */
    public void typeInTurn(String... answers) {
        turns.addAll(List.of(answers));
    }

    /** Sets how long the operator takes at each subsequent prompt. */
    public void typeFor(Duration time) {
        typing = time;
    }

    /** Returns whether a command was ready to create the state topic. */
    public boolean createAsked() {
        return createAsked;
    }

    /** Lets the commands of this cluster reach another one at an address. */
    public void connectTo(String bootstrap, FakeCluster other) {
        others.put(bootstrap, other);
    }

    /** From now on, there is no state topic until a command creates it. */
    public void removeStateTopic() {
        stateTopicMissing = true;
    }

    public void restoreStateTopic() {
        stateTopicMissing = false;
    }

    private FakeCluster at(StateTopicConfig config) {
        return others.getOrDefault(config.clientProperties().get("bootstrap.servers"), this);
    }

    /** Returns the settings of the last connection. */
    public StateTopicConfig opened() {
        return Objects.requireNonNull(opened);
    }

    /** Returns how often the state topic was opened. */
    public int openings() {
        return openings;
    }

    /** Output of a command line. */
    public record Run(int exitCode, String out, String err) {}

    /** Runs a command line against this destination. */
    public Run run(String... arguments) {
        return runIn(Map.of("MIRRORCTL_BOOTSTRAP_SERVER", "broker:9092"), arguments);
    }

    public Run runIn(Map<String, String> environment, String... arguments) {
        return runOn(new StringWriter(), new StringWriter(), Console.ENDLESS, environment, arguments);
    }

    /** Runs a command line on a terminal, which shows both streams together. */
    public Run runOnTerminal(int width, Map<String, String> environment, String... arguments) {
        StringWriter both = new StringWriter();
        return runOn(both, both, width, environment, arguments);
    }

    private Run runOn(
            StringWriter out, StringWriter err, int width, Map<String, String> environment, String... arguments) {
        var context = new Context(
                new Console(new PrintWriter(out, true), new PrintWriter(err, true), width),
                question -> {
                    err.write(width == Console.ENDLESS ? question : question + typed + "\n");
                    now = now.plus(typing);
                    return Optional.ofNullable(turns.isEmpty() ? typed : turns.remove());
                },
                environment,
                new Opener(),
                new Operator("ada", "console-1", "0.1.0"),
                clock.withZone(ZoneOffset.UTC),
                () -> "op-" + ids.incrementAndGet());
        var exitCode = Mirrorctl.run(context, arguments);
        return new Run(exitCode, out.toString(), err.toString());
    }

    private final class Opener implements Destinations {
        @Override
        public boolean hasLiveHeartbeats() {
            insteadOfAwaitingHeartbeats.run();
            return false;
        }

        @Override
        public Destination open(StateTopicConfig config, boolean create, Clock clock) {
            if (others.containsValue(at(config))) {
                return at(config).new Opener().open(config, create, clock);
            }
            createAsked |= create;
            stateTopicMissing &= !create;
            if (!state.unreadable().isEmpty()) {
                throw CliError.UNREACHABLE.with("partitions " + state.unreadable() + " have no leader");
            }
            return openReadable(config, clock);
        }

        @Override
        public Destination openReadable(StateTopicConfig config, Clock clock) {
            if (others.containsValue(at(config))) {
                return at(config).new Opener().openReadable(config, clock);
            }
            if (stateTopicMissing) {
                throw CliError.STATE_TOPIC_MISSING.with(config.stateTopic());
            }
            reach();
            opened = config;
            openings++;
            return new Destination(state, state, new FakeProgress(progress, earlier), new Topics(), config, clock);
        }

        @Override
        public TopicLookup topics(StateTopicConfig config) {
            return at(config).new Topics();
        }

        @Override
        public Authorizer authorizer() {
            return authorizer;
        }

        @Override
        public void requireListening(StateTopicConfig config) {
            if (!at(config).listens) {
                throw CliError.UNREACHABLE.with("Connection refused");
            }
        }

        @Override
        public boolean responds(StateTopicConfig config) {
            return at(config).responds;
        }

        private void reach() {
            var failure = unreachable;
            if (failure != null) {
                throw failure.get();
            }
        }
    }

    private final class Topics implements TopicLookup {
        @Override
        public Map<String, DestinationTopic> describe(Collection<String> names) {
            var found = new TreeMap<>(topics);
            found.keySet().retainAll(List.copyOf(names));
            return found;
        }

        @Override
        public Set<Integer> fencedBrokers() {
            return fencedBrokers;
        }

        @Override
        public Set<Integer> brokers() {
            beforeListingBrokers.run();
            return brokers;
        }

        @Override
        public Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions) {
            return partitions.stream()
                    .filter(partition -> !unreported.contains(partition))
                    .collect(Collectors.toMap(partition -> partition, transactions::containsKey));
        }

        @Override
        public Map<TopicPartition, Long> openTransactions(Collection<TopicPartition> partitions) {
            var open = new HashMap<TopicPartition, Long>();
            partitions.forEach(partition -> open.put(partition, transactions.getOrDefault(partition, -1L)));
            return open;
        }

        @Override
        public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
            Map<TopicPartition, Long> found = new HashMap<>(ends);
            found.keySet().retainAll(partitions);
            return found;
        }

        @Override
        public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
            Map<TopicPartition, Long> found = new HashMap<>();
            partitions.forEach(partition -> found.put(
                    partition,
                    offsets.containsKey(partition) ? offsets.get(partition).start() : 0));
            return found;
        }

        @Override
        public Map<Truncation, Obstacle> obstacles(List<Truncation> truncations) {
            return truncations.stream().collect(Collectors.toMap(one -> one, one -> obstacle));
        }

        @Override
        public Map<TopicPartition, Long> sizes(Map<TopicPartition, Integer> leaders) {
            Map<TopicPartition, Long> found = new HashMap<>(sizes);
            found.keySet().retainAll(leaders.keySet());
            return found;
        }

        @Override
        public Map<TopicPartition, Long> uploadedEnds(Collection<TopicPartition> partitions) {
            Map<TopicPartition, Long> found = new HashMap<>(uploaded);
            found.keySet().retainAll(partitions);
            return found;
        }

        @Override
        public Map<TopicPartition, LogOffsets> offsets(Map<TopicPartition, Long> sinceMs) {
            Map<TopicPartition, LogOffsets> found = new HashMap<>(offsets);
            found.keySet().retainAll(sinceMs.keySet());
            return found;
        }

        @Override
        public boolean listsEveryGroup() {
            return true;
        }

        @Override
        public Optional<Set<String>> liveGroups(Set<String> names) {
            beforeListingGroups.run();
            return Optional.ofNullable(liveGroups)
                    .map(live -> live.stream()
                            .filter(group -> groups.getOrDefault(group, Set.of()).stream()
                                    .anyMatch(partition -> names.contains(partition.topic())))
                            .collect(Collectors.toSet()));
        }

        @Override
        public String clusterId() {
            beforeNamingCluster.run();
            return state.clusterId();
        }

        @Override
        public Map<String, Map<String, String>> configs(Collection<String> names) {
            Map<String, Map<String, String>> found = new HashMap<>(configs);
            found.keySet().retainAll(names);
            return found;
        }

        @Override
        public Map<String, Integer> minInSync(Collection<String> names) {
            Map<String, Integer> found = new HashMap<>(minInSync);
            found.keySet().retainAll(names);
            return found;
        }

        @Override
        public Optional<Set<TopicPartition>> committedPartitions(String group) {
            return deniedGroups.contains(group) ? Optional.empty() : Optional.of(groups.getOrDefault(group, Set.of()));
        }

        @Override
        public void close() {}
    }

    /** Returns the connections that commands use, for tests of operations. */
    public Destinations destinations() {
        return new Opener();
    }
}
