// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Confirmations.Position;
import io.kmirrord.bridge.rpo.Confirmations.Standing;
import io.kmirrord.bridge.rpo.Confirmations.Status;
import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoOutcome;
import io.kmirrord.model.view.RpoReport;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confirms the local partitions of one mirror to their source leaders. A round collects the responses that have arrived and
 * sends new requests, so a broker that hangs delays only its own partitions. Confined to one thread; times are monotonic.
 */
final class Confirmer {
    private static final Logger LOG = LoggerFactory.getLogger(Confirmer.class);
    private static final long METADATA_MS = 5_000;
    private static final long METADATA_RETRY_MS = 500;

    /** Several, because one can hang on a dead broker until its timeout. */
    private static final int METADATA_IN_FLIGHT = 8;

    /** Per leader, below the number that a connection pipelines. Further commits wait for the next push or round. */
    private static final int PUSHES_IN_FLIGHT = 60;

    /** A partition that the local broker leads, with its recorded limit. */
    record Local(String topic, RpoLimit limit, Position position) {
        TopicPartition name() {
            return new TopicPartition(topic, position.partition());
        }
    }

    private record Sent(List<Local> partitions, long atMs, CompletableFuture<Optional<byte[]>> response) {}

    private record Seen(Standing standing, long atMs) {
        Exposure exposure(long nowMs) {
            return standing.exposure().after(nowMs - atMs);
        }
    }

    private final String mirror;
    private final String destination;
    private final Map<Integer, Sent> inFlight = new HashMap<>();
    private final List<CompletableFuture<ClusterMetadata>> lookups = new ArrayList<>();
    private final Map<String, ClusterMetadata.Topic> metadata = new HashMap<>();
    private final Map<TopicPartition, Seen> seen = new HashMap<>();
    private final Map<String, RpoLimit> disproved = new HashMap<>();
    private final Map<TopicIdPartition, Integer> leaders = new HashMap<>();
    private final Map<TopicIdPartition, Position> unsent = new HashMap<>();
    private final Map<Integer, List<CompletableFuture<?>>> pushed = new HashMap<>();
    private final Witness witness = new Witness();
    private List<Local> partitions = List.of();
    private long lookedUpMs;
    private long warnAtMs;
    private boolean doubtsLeaders;

    Confirmer(String mirror, String destination, long nowMs) {
        this.mirror = mirror;
        this.destination = destination;
        this.lookedUpMs = nowMs - METADATA_MS;
        this.warnAtMs = nowMs;
    }

    /** Runs a round. Without a client, the partitions only age. */
    void round(@Nullable WireClient client, List<Local> current, long nowMs) {
        partitions = current;
        collect(nowMs);
        seen.keySet().retainAll(current.stream().map(Local::name).collect(Collectors.toSet()));
        metadata.keySet().retainAll(current.stream().map(Local::topic).collect(Collectors.toSet()));
        Map<Integer, List<Local>> byLeader = new HashMap<>();
        for (Local one : current) {
            // Until its leader responds, a partition has used at least the time for which it has been led locally.
            seen.putIfAbsent(
                    one.name(),
                    new Seen(
                            new Standing(Status.UNCONFIRMED, -1, one.limit().hasProof(), false, new Exposure(0, -1)),
                            nowMs));
            byLeader.computeIfAbsent(leader(one), key -> new ArrayList<>()).add(one);
        }
        doubtsLeaders |= byLeader.remove(-1) != null;
        unsent.clear();
        leaders.clear();
        byLeader.forEach((leader, led) -> led.forEach(one -> leaders.put(id(one.position()), leader)));
        if (client == null || current.isEmpty()) {
            return;
        }
        byLeader.forEach((leader, led) -> inFlight.computeIfAbsent(leader, key -> {
            Confirmations request = new Confirmations(
                    mirror, destination, led.stream().map(Local::position).toList());
            return new Sent(led, nowMs, client.exchange(leader, Confirmations.TAG, request.toBytes()));
        }));
        if (nowMs - lookedUpMs >= (doubtsLeaders ? METADATA_RETRY_MS : METADATA_MS)
                && lookups.size() < METADATA_IN_FLIGHT) {
            lookups.add(client.metadata(
                    new TopicSelection.Names(current.stream().map(Local::topic).collect(Collectors.toSet()))));
            lookedUpMs = nowMs;
            doubtsLeaders = false;
        }
    }

    /** Confirms commits between two rounds, without waiting for earlier responses. Partitions that the last round lacked are ignored. */
    void push(WireClient client, List<Position> commits, long nowMs) {
        commits.stream().filter(one -> leaders.containsKey(id(one))).forEach(one -> unsent.put(id(one), one));
        Map<Integer, List<Position>> byLeader =
                unsent.values().stream().collect(Collectors.groupingBy(one -> leaders.getOrDefault(id(one), -1)));
        byLeader.forEach((leader, positions) -> {
            List<CompletableFuture<?>> sent = pushed.computeIfAbsent(leader, key -> new ArrayList<>());
            // The rounds read the standings.
            sent.removeIf(response -> consumed(response, nowMs, receipt -> {}));
            if (sent.size() < PUSHES_IN_FLIGHT) {
                sent.add(client.exchange(
                        leader, Confirmations.TAG, new Confirmations(mirror, destination, positions).toBytes()));
                positions.forEach(one -> unsent.remove(id(one)));
            }
        });
    }

    private static TopicIdPartition id(Position position) {
        return new TopicIdPartition(position.topicId(), position.partition());
    }

    private int leader(Local one) {
        ClusterMetadata.Topic topic = metadata.get(one.topic());
        if (topic == null || topic.error() != Errors.NONE) {
            return -1;
        }
        if (!one.limit()
                .topicId()
                .equals(new UUID(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits()))) {
            take(one, Standing.of(Status.NO_LIMIT), lookedUpMs); // the topic was recreated
            return -1;
        }
        int number = one.position().partition();
        return number < topic.partitions().size()
                ? Math.max(-1, topic.partitions().get(number).leaderId())
                : -1;
    }

    private void collect(long nowMs) {
        lookups.removeIf(lookup -> consumed(
                lookup,
                nowMs,
                response -> response.topics().forEach(topic -> metadata.put(String.valueOf(topic.name()), topic))));
        inFlight.values()
                .removeIf(sent -> consumed(sent.response(), nowMs, response -> received(sent, response, nowMs)));
        doubtsLeaders |= inFlight.values().stream().anyMatch(sent -> nowMs - sent.atMs() > METADATA_RETRY_MS);
    }

    private <T> boolean consumed(CompletableFuture<T> future, long nowMs, Consumer<T> consumer) {
        if (!future.isDone()) {
            return false;
        }
        try {
            consumer.accept(future.join());
        } catch (CompletionException | IllegalArgumentException e) {
            doubtsLeaders = true;
            warn(String.valueOf(e.getMessage()), nowMs);
        }
        return true;
    }

    private void received(Sent sent, Optional<byte[]> response, long nowMs) {
        int count = sent.partitions().size();
        // A leader that ignores confirmations enforces nothing.
        List<Standing> standings = response.map(
                        bytes -> Confirmations.Receipt.parse(bytes).standings())
                .orElseGet(() -> Collections.nCopies(count, Standing.of(Status.NO_LIMIT)));
        if (standings.size() != count) {
            throw new IllegalArgumentException(
                    "the source responded for " + standings.size() + " of " + count + " partitions");
        }
        for (int i = 0; i < count; i++) {
            Local one = sent.partitions().get(i);
            take(one, standings.get(i), sent.atMs());
            witness.saw(one.name(), one.limit(), standings.get(i), sent.atMs(), nowMs);
        }
    }

    private void take(Local one, Standing standing, long atMs) {
        switch (standing.status()) {
            case NOT_LEADER -> doubtsLeaders = true;
            case WRONG_PRINCIPAL ->
                warn(
                        "the limit of topic " + one.topic()
                                + " does not name this host's principal; run `mirrorctl rpo set " + mirror + "` again",
                        atMs);
            case CONFIRMED, UNCONFIRMED, NO_LIMIT -> {
                seen.put(one.name(), new Seen(standing, atMs));
                if (one.limit().hasProof()
                        && !(standing.enforced()
                                && standing.attempt() == one.limit().attempt())) {
                    disproved.put(one.topic(), one.limit());
                }
            }
        }
    }

    Witness witness() {
        return witness;
    }

    /** Returns the number of a topic's partitions on the source; 0 if it is unknown. */
    int partitionCount(String topic) {
        ClusterMetadata.Topic found = metadata.get(topic);
        return found == null ? 0 : found.partitions().size();
    }

    /** Logs at most one line in 30 s. */
    void warn(String problem, long nowMs) {
        if (nowMs - warnAtMs >= 0) {
            warnAtMs = nowMs + 30_000;
            LOG.warn("mirror {}: failed to confirm progress for its RPO limits; retrying: {}", mirror, problem);
        }
    }

    /** Returns the recorded limits that a source leader was seen without, by topic. Each stays until its record has changed. */
    Map<String, RpoLimit> disproved(Map<String, RpoLimit> recorded) {
        disproved.entrySet().retainAll(recorded.entrySet());
        return Map.copyOf(disproved);
    }

    /** Returns the topics for which every source leader has reported that it has no limit, as after a switchover and its reversal. */
    Set<String> released() {
        Set<String> topics =
                seen.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
        seen.forEach((partition, last) -> {
            if (last.standing().status() != Status.NO_LIMIT) {
                topics.remove(partition.topic());
            }
        });
        return topics;
    }

    List<RpoReport.Alarm> alarms(long nowMs) {
        List<RpoReport.Alarm> alarms = new ArrayList<>();
        for (Local one : partitions) {
            Seen last = seen.get(one.name());
            if (last == null || !last.standing().enforced()) {
                continue;
            }
            Exposure exposure = last.exposure(nowMs);
            RpoLimit limit = one.limit();
            boolean released = exposure.isReleased()
                    || (limit.releaseAfterMs() > 0
                            && exposure.ageMs() >= Limit.windowMs(limit.maxMs()) + limit.releaseAfterMs());
            if (released || exposure.nears(limit.maxMs())) {
                alarms.add(new RpoReport.Alarm(
                        mirror, one.topic(), !released && exposure.exceeds(limit.maxMs()), released));
            }
        }
        return alarms;
    }

    /** Returns the details of a check's outcome. */
    RpoOutcome.Checked meeting(DaemonRequest.RpoCheck check, long nowMs) {
        List<RpoOutcome.Partition> meeting = new ArrayList<>();
        Set<String> transactional = new TreeSet<>();
        for (Local one : partitions) {
            Seen last = seen.get(one.name());
            if (last == null
                    || last.standing().attempt() != check.attempt()
                    || one.limit().attempt() != check.attempt()) {
                continue;
            }
            if (last.standing().transactional()) {
                transactional.add(one.topic());
            }
            if (last.standing().status() == Status.CONFIRMED
                    && (last.standing().enforced() || !check.enforced())
                    && !last.exposure(nowMs).nears(one.limit().maxMs())) {
                meeting.add(new RpoOutcome.Partition(one.topic(), one.position().partition(), check.attempt()));
            }
        }
        return new RpoOutcome.Checked(meeting, transactional);
    }
}
