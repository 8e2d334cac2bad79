// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressNeed;
import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.export.StateExport;
import io.kmirrord.statetopic.kafka.Login;
import java.io.Reader;
import java.io.Writer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Gives commands access to the destination cluster. Blocking; for one thread. Failures are
 * {@link io.kmirrord.cli.base.io.CliException}s.
 */
public final class Destination implements AutoCloseable {

    private final StateTopic topic;
    private final StateWriter writer;
    private final ProgressReader progress;
    private final TopicLookup topics;
    private final StateTopicConfig config;
    private final Duration limit;
    private final Clock clock;
    private final long openedMs;
    private final BlockingQueue<Boolean> changes = new ArrayBlockingQueue<>(1);
    private final SharedReads reads;

    /** The {@link #changes} of each {@link #sharedWith} result, by its mirror. */
    private final Map<String, BlockingQueue<Boolean>> sharers = new ConcurrentHashMap<>();

    private final Map<Integer, Long> heardMs;
    private final List<String> warnings;
    /** Topics that this user may not describe. */
    private final Set<String> hidden;

    /** Takes ownership of its arguments: {@link #close} closes them. */
    public Destination(
            StateTopic topic,
            StateWriter writer,
            ProgressReader progress,
            TopicLookup topics,
            StateTopicConfig config,
            Clock clock) {
        this.topic = topic;
        this.writer = writer;
        this.progress = progress;
        this.topics = topics;
        this.config = config;
        this.clock = clock;
        this.openedMs = clock.millis();
        this.limit = config.timeout().plusSeconds(10);
        this.reads = new SharedReads(topics, progress, config.timeout(), limit);
        this.heardMs = new ConcurrentHashMap<>();
        this.warnings = new CopyOnWriteArrayList<>();
        this.hidden = new ConcurrentSkipListSet<>();
        topic.listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                for (var record : records) {
                    if (record.key() instanceof RecordKey.Heartbeat heartbeat && record.value() != null) {
                        heardMs.put(heartbeat.nodeId(), clock.millis());
                    }
                    if (record.key() instanceof RecordKey.OfMirror key) {
                        sharers.getOrDefault(key.mirror(), changes).offer(true);
                    }
                }
                changes.offer(true);
            }

            @Override
            public void health(Health health) {
                changes.offer(true);
            }
        });
    }

    private Destination(Destination shared) {
        topic = shared.topic;
        writer = shared.writer;
        progress = shared.progress;
        topics = shared.topics;
        config = shared.config;
        clock = shared.clock;
        openedMs = shared.openedMs;
        limit = shared.limit;
        reads = shared.reads;
        heardMs = shared.heardMs;
        warnings = shared.warnings;
        hidden = shared.hidden;
    }

    /**
     * Returns the same clients for another thread, whose waits end early only for one mirror's records. The caller does not close the
     * result.
     */
    public Destination sharedWith(String mirror) {
        Destination shared = new Destination(this);
        sharers.put(mirror, shared.changes);
        return shared;
    }

    /** Queries the view once it contains every record acknowledged before this call. */
    public <T> T readToEnd(Function<StateView, T> question) {
        return CommandWaits.await(topic.readToEnd(question), limit, "reading the state topic");
    }

    /**
     * Queries the current view.
     *
     * @throws io.kmirrord.cli.base.io.CliException STATE_TOPIC_LOST if the view can no longer be trusted
     */
    public <T> T read(Function<StateView, T> question) {
        var health = topic.health();
        if (health.state() == Health.State.LOST) {
            throw CliError.STATE_TOPIC_LOST.with(health.text());
        }
        return CommandWaits.await(topic.read(question), limit, "reading the state topic");
    }

    /**
     * Writes a record for whose key several clients can compete, and returns the value that the key had first. Exactly one of them gets its
     * own value: they all read the log in the same order, and compaction does not touch the last minutes of the log.
     */
    public RecordValue claim(StateRecord claim) {
        CompletableFuture<RecordValue> first = new CompletableFuture<>();
        topic.listen(new StateTopic.Listener() {
            @Override
            public void changed(StateView view, List<StateRecord> records) {
                records.stream()
                        .filter(record -> record.key().equals(claim.key()))
                        .flatMap(record -> Stream.ofNullable(record.value()))
                        .findFirst()
                        .or(() -> view.get(claim.key()))
                        .ifPresent(first::complete);
            }

            @Override
            public void health(Health health) {
                // The wait below has a time limit.
            }
        });
        // The view's thread runs its tasks in order, so the listener is registered before the write.
        if (read(view -> view.get(claim.key())).isEmpty()) {
            write(List.of(claim));
        }
        return CommandWaits.await(first, limit, "reading the state topic");
    }

    /** Writes records, and returns once they are acknowledged. Any thread may call it. */
    public void write(List<StateRecord> records) {
        if (!records.isEmpty()) {
            CommandWaits.await(writer.write(records), limit, "writing to the state topic");
        }
    }

    /** Tries to write the records that mark an operation as failed. Returns the operation's error for the caller to throw. */
    public CliException failed(CliException failure, List<StateRecord> records) {
        try {
            write(records);
        } catch (CliException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    /** Waits at most the given time for the view to change. */
    public void awaitChange(Duration atMost) throws InterruptedException {
        changes.poll(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns for how many milliseconds the arrival of heartbeats has been recorded. */
    public long listenedMs() {
        return clock.millis() - openedMs;
    }

    /** Returns the wall-clock time at which heartbeats arrived on this host, by node id. Heartbeats that already existed are omitted. */
    public Map<Integer, Long> heardMs() {
        return Map.copyOf(heardMs);
    }

    /**
     * Returns the progress of the matching topics of a mirror, or of all mirrors for null. If it cannot be read, returns nothing and warns.
     */
    public Map<PartitionId, PartitionProgress> progress(@Nullable String mirror, Predicate<String> wanted) {
        ProgressNeed need = read(view -> ProgressNeed.of(view, mirror, wanted));
        try {
            return reads.progress(need);
        } catch (CliException e) {
            warnings.add("offsets and replication lag are unknown: " + e.getMessage());
            return Map.of();
        }
    }

    /** Like {@link #progress}, for an emergency: returns only the reports that are found within seconds. */
    public Map<PartitionId, PartitionProgress> progressAtHand(String mirror, Predicate<String> wanted) {
        try {
            ProgressNeed need = read(view -> ProgressNeed.of(view, mirror, wanted));
            return reads.progressAtHand(need);
        } catch (CliException e) {
            return Map.of();
        }
    }

    public String clusterId() {
        return topic.clusterId();
    }

    /** Returns the existing topics; see {@link TopicLookup#describe}. */
    public Map<String, DestinationTopic> topics(Collection<String> names) {
        var found = names.isEmpty() ? Map.<String, DestinationTopic>of() : reads.topics(names);
        found.forEach((name, topic) -> {
            if (topic.isHidden()) {
                hidden.add(name);
            }
        });
        return found;
    }

    /** See {@link TopicLookup#openTransactions}. */
    public Map<TopicPartition, Long> openTransactions(Collection<TopicPartition> partitions) {
        return partitions.isEmpty() ? Map.of() : topics.openTransactions(partitions);
    }

    /** See {@link TopicLookup#ends}. */
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return partitions.isEmpty() ? Map.of() : topics.ends(partitions);
    }

    /** See {@link TopicLookup#minInSync}. */
    public Map<String, Integer> minInSync(Collection<String> names) {
        return names.isEmpty() ? Map.of() : topics.minInSync(names);
    }

    /** See {@link TopicLookup#configs}. */
    public Map<String, Map<String, String>> configs(Collection<String> names) {
        return names.isEmpty() ? Map.of() : topics.configs(names);
    }

    /** See {@link TopicLookup#committedPartitions}. */
    public Optional<Set<TopicPartition>> committedPartitions(String group) {
        return topics.committedPartitions(group);
    }

    /** Returns the ids of the brokers that are up. */
    public Set<Integer> brokers() {
        return reads.brokers();
    }

    /** Returns the lookup of the cluster's topics, which this object closes. */
    public TopicLookup lookup() {
        return topics;
    }

    /** Returns the caller's principal on this cluster. */
    public Grantee caller() {
        return Login.grantee(config.clientProperties());
    }

    public String bootstrapServers() {
        return String.valueOf(config.clientProperties().get("bootstrap.servers"));
    }

    /** Returns the node whose daemon coordinates a mirror, {@link DestinationTopic#NO_LEADER} if there is none. */
    public int coordinatorNode(String mirror) {
        return CommandWaits.await(topic.leaders(), limit, "looking up the leaders of the state topic")
                .getOrDefault(StatePartitions.of(mirror), DestinationTopic.NO_LEADER);
    }

    /** Writes the whole state topic as JSON lines; returns the number of records. */
    public int exportTo(Writer out, long nowMs) {
        return CommandWaits.await(StateExport.export(topic, config, out, nowMs), limit, "exporting the state topic");
    }

    /**
     * Writes an export to the state topic; returns the number of records.
     *
     * @param force import even if the topic is not empty, or the export is from another cluster
     */
    public int importFrom(Reader in, boolean force) {
        try {
            return CommandWaits.await(StateExport.importInto(topic, writer, in, force), limit, "importing the state");
        } catch (StateTopicException e) {
            throw ClientErrors.of(e);
        }
    }

    /** Returns the partitions of the state topic that cannot be read, since they have no leader. */
    public Set<Integer> unreadable() {
        return topic.unreadable();
    }

    /**
     * Returns warnings about state topic configs that are too weak, records that kmirrord did not write, and data that could not be read so
     * far.
     */
    public List<String> warnings() {
        var stats = topic.stats();
        var all = new ArrayList<>(stats.warnings());
        stats.skipped()
                .forEach(skipped -> all.add(
                        skipped + ". Check which principals have WRITE permission on topic " + config.stateTopic()));
        all.addAll(warnings);
        if (!hidden.isEmpty()) {
            all.add("leaders are unknown for " + Plural.of(hidden.size(), "topic") + ", including "
                    + hidden.iterator().next() + ": "
                    + caller().needs(Permission.DESCRIBE_TOPICS.onAll(hidden)));
        }
        Set<String> denied = topics.deniedConfigs();
        if (!denied.isEmpty()) {
            all.add("the configs of " + Plural.of(denied.size(), "topic") + " are unknown: "
                    + caller().needs(Permission.DESCRIBE_TOPIC_CONFIGS.onAll(denied)));
        }
        return all;
    }

    @Override
    public void close() {
        topics.close();
        progress.close();
        writer.close();
        topic.close();
    }

    static void closeAll(Deque<AutoCloseable> opened) {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                throw new IllegalStateException("cannot close a client of Kafka", e);
            }
        }
    }
}
