// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.partition.FenceStop;
import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.kafka.LeaderQuery;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.ScopedAdmin;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Opens the mirror partitions that the local broker leads, using only the brokers and their fences. It needs
 * neither the state topic nor a running daemon. The exit codes have the meanings of those of {@code mirrorctl}. For one
 * thread; blocks.
 */
public final class LocalFailover {
    public static final String OPTION = "--failover";

    static final int OPEN = 0;
    static final int REJECTED = 3;
    static final int UNREACHABLE = 5;
    static final int STILL_FENCED = 7;

    /** The command gives up when no partition has opened for this long. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration BRIDGE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(250);

    private static final int MOST_LISTED = 20;
    private static final int PARTITIONS_PER_REQUEST = 1_000;

    private final FailoverArguments arguments;
    private final BridgeClient bridge;
    private final FenceStop stop;
    private final Leader leader;
    private final Duration patience;
    private final Consumer<String> out;
    private final LocalReplicas replicas = new LocalReplicas();

    /** The local broker's listener. */
    interface Leader {
        /** Returns whether each partition has a transactional producer, without those that are not reported. */
        Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions);
    }

    LocalFailover(
            FailoverArguments arguments,
            BridgeClient bridge,
            FenceStop stop,
            Leader leader,
            Duration patience,
            Consumer<String> out) {
        this.arguments = arguments;
        this.bridge = bridge;
        this.stop = stop;
        this.leader = leader;
        this.patience = patience;
        this.out = out;
    }

    /**
     * Runs the command and returns its exit code.
     *
     * @throws SettingsException if the arguments or the properties file are invalid
     */
    public static int run(List<String> commandLine, PrintStream out) throws SettingsException {
        FailoverArguments arguments = FailoverArguments.parse(commandLine);
        DaemonConfig config = new ConfigFile(arguments.file(), System.getenv()).read();
        Path socket = config.append().bridgeSocket();
        try (BridgeClient bridge = BridgeClients.connect(ClientConfig.of(socket, "kmirrord " + OPTION))) {
            FenceStop stop = new FenceStop(
                    bridge, new ControllerCalls(bridge, config.runtime().backoff()));
            return new LocalFailover(
                            arguments,
                            bridge,
                            stop,
                            partitions -> query(config, partitions, out),
                            PATIENCE,
                            line -> out.println(Printable.lines(line)))
                    .run(socket);
        }
    }

    private static Map<TopicPartition, Boolean> query(
            DaemonConfig config, Set<TopicPartition> partitions, PrintStream out) {
        Map<String, Object> client = config.destination().client();
        try (ScopedAdmin admin = new ScopedAdmin(RoutedClients.admin(client))) {
            Cluster cluster = new Cluster(admin.client(), QUERY_TIMEOUT, KafkaException::new);
            return new LeaderQuery(client, TransactionQuery.RESOURCE)
                    .send(cluster.brokers(), partitions, QUERY_TIMEOUT);
        } catch (KafkaException e) {
            out.println(Printable.line("The brokers cannot be queried for transactions: " + Problems.text(e)));
            return Map.of();
        }
    }

    int run(Path socket) {
        try {
            Response.Hello hello = await(bridge.hello());
            if (hello.adapter() == null) {
                out.accept("Cannot fail over: the storage bridge of node " + hello.nodeId() + " is not linked. Stop"
                        + " this broker so that another replica leads, then run this command on the other hosts.");
                return REJECTED;
            }
            bridge.watch(replicas);
            await(replicas.known());
            return serve("node " + hello.nodeId());
        } catch (CompletionException e) {
            out.accept("Cannot fail over: no response from the storage bridge at " + socket + " ("
                    + Problems.text(Problems.unwrap(e)) + "). Check that the broker is running and that this user is"
                    + " in the bridge's allowed.users, then retry.");
            return UNREACHABLE;
        }
    }

    private int serve(String node) {
        Map<UUID, Fence> fences = fences();
        FencedPartitions before = FencedPartitions.of(arguments, replicas.all(), fences);
        if (before.topics().isEmpty()) {
            Set<String> mirrors = new TreeSet<>();
            fences.values().forEach(fence -> mirrors.add(fence.mirror()));
            out.accept("Nothing was changed: " + node + " has no replica of "
                    + (arguments.topics().isEmpty()
                            ? "a topic"
                            : "topics " + arguments.topics().texts())
                    + " of mirror '" + arguments.mirror() + "'. Mirrors with fences: " + mirrors
                    + ". Check the names, or continue with the next host.");
            return REJECTED;
        }
        if (!arguments.confirmed()
                && arguments.offsetGap().isEmpty()
                && !before.led().isEmpty()) {
            out.accept("Offset gap: " + OffsetGaps.UNKNOWN_RATE + ", because this command cannot read "
                    + OffsetGaps.SETTING + ". If the mirror sets it, pass --offset-gap.");
        }
        if (!arguments.confirmed()) {
            return report(node, before, partition -> "not opened without --yes; opening cannot be undone");
        }
        if (!arguments.torn() && (isRecorded(before) || mayHaveTransactions(before))) {
            out.accept("Nothing was changed: mirror '" + arguments.mirror()
                    + "' may have transactions or ordered topics, and this command cannot rewind"
                    + " them to a recovery point. Repair the state topic and run `mirrorctl failover`, or add --accept "
                    + FailoverArguments.TORN + ".");
            return REJECTED;
        }
        Map<MirrorPartition, String> reasons = new HashMap<>();
        FencedPartitions after = open(before, reasons);
        return report(node, after, partition -> reasons.getOrDefault(partition, "its leader has just changed"));
    }

    /** Only a mirror with a journal has cleaner limits, which are in the metadata log. */
    private boolean isRecorded(FencedPartitions fenced) {
        return fenced.led().keySet().stream()
                .map(MirrorPartition::bridgeId)
                .gather(Gatherers.windowFixed(PARTITIONS_PER_REQUEST))
                .flatMap(part ->
                        await(bridge.send(new Request.DescribeCleanerLimits(part), Response.CleanerLimits.class))
                                .offsets()
                                .stream())
                .anyMatch(limit -> limit != Response.CleanerLimits.NONE);
    }

    /** A journal that waits for its permissions has placed no limits. A partition that is not reported counts as transactional. */
    private boolean mayHaveTransactions(FencedPartitions fenced) {
        Set<TopicPartition> partitions = fenced.led().keySet().stream()
                .map(partition ->
                        new TopicPartition(partition.topic(), partition.id().partition()))
                .collect(Collectors.toSet());
        Map<TopicPartition, Boolean> reported = partitions.isEmpty() ? Map.of() : leader.transactional(partitions);
        return partitions.stream().anyMatch(partition -> reported.getOrDefault(partition, true));
    }

    /** Works in rounds, so that a partition that cannot open keeps no other one fenced. All wait together for a follower that hangs. */
    private FencedPartitions open(FencedPartitions first, Map<MirrorPartition, String> reasons) {
        ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor();
        FencedPartitions fenced = first;
        long progressNs = System.nanoTime();
        try {
            while (!fenced.led().isEmpty() && System.nanoTime() - progressNs < patience.toNanos()) {
                Map<MirrorPartition, CompletableFuture<Optional<String>>> round = new HashMap<>();
                fenced.led()
                        .forEach((partition, fence) -> round.put(
                                partition,
                                CompletableFuture.supplyAsync(
                                        () -> stop.advance(partition, fence, arguments.offsetGap()), pool)));
                boolean firstAttempts = !reasons.keySet().containsAll(round.keySet());
                round.forEach(
                        (partition, step) -> reasons.put(partition, step.join().orElse("")));
                LockSupport.parkNanos(BETWEEN_ROUNDS.toNanos());
                int countBefore = fenced.count();
                fenced = FencedPartitions.of(arguments, replicas.all(), fences());
                if (firstAttempts || fenced.count() < countBefore) {
                    progressNs = System.nanoTime();
                }
            }
        } finally {
            pool.shutdownNow();
        }
        return fenced;
    }

    private int report(String node, FencedPartitions fenced, Function<MirrorPartition, String> reason) {
        String scope = Plural.of(fenced.topics().size(), "topic") + " of mirror " + arguments.mirror()
                + " with a replica on " + node + ": ";
        if (fenced.count() == 0) {
            out.accept(scope + "all partitions are open");
            return OPEN;
        }
        out.accept(scope + Plural.of(fenced.count(), "partition is", "partitions are") + " still fenced");
        list(fenced.led().keySet(), reason);
        list(fenced.elsewhere(), partition -> "not led by " + node + "; run this command on its leader's host");
        return STILL_FENCED;
    }

    private void list(Collection<MirrorPartition> partitions, Function<MirrorPartition, String> reason) {
        NameList.first(
                        partitions.stream()
                                .map(partition -> partition.topic() + "-"
                                        + partition.id().partition() + ": " + reason.apply(partition))
                                .toList(),
                        MOST_LISTED)
                .lines()
                .forEach(line -> out.accept("  " + line));
    }

    private Map<UUID, Fence> fences() {
        return await(bridge.send(new Request.Describe(List.of()), Response.Description.class))
                .fences();
    }

    private <T> T await(CompletableFuture<T> response) {
        long timeoutMs = Math.min(patience.toMillis(), BRIDGE_TIMEOUT.toMillis());
        return response.copy().orTimeout(timeoutMs, TimeUnit.MILLISECONDS).join();
    }
}
