// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.client.BridgeClients;
import io.kmirrord.bridge.client.ClientConfig;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.ConfigFile;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statetopic.kafka.Problems;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Releases the RPO limits that this cluster enforces for a mirror, using only the storage bridge and the controller. It needs neither the
 * state topic nor a running daemon. The exit codes are those of {@link LocalFailover}. For one thread; blocks.
 */
public final class LocalRelease {
    public static final String OPTION = "--release-rpo";

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);

    private final FailoverArguments arguments;
    private final ControllerCalls bridge;
    private final Consumer<String> out;

    private LocalRelease(FailoverArguments arguments, ControllerCalls bridge, Consumer<String> out) {
        this.arguments = arguments;
        this.bridge = bridge;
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
        Consumer<String> lines = line -> out.println(Printable.lines(line));
        try (BridgeClient bridge = BridgeClients.connect(ClientConfig.of(socket, "kmirrord " + OPTION))) {
            await(bridge.hello());
            return new LocalRelease(
                            arguments,
                            new ControllerCalls(bridge, config.runtime().backoff()),
                            lines)
                    .serve();
        } catch (CompletionException e) {
            lines.accept(
                    "The RPO limits may still be enforced: a request to the storage bridge at " + socket + " failed ("
                            + Problems.text(Problems.unwrap(e))
                            + "). Check that the broker and a majority of the controllers are running and that this user is in the bridge's allowed.users, then retry.");
            return LocalFailover.UNREACHABLE;
        }
    }

    private int serve() {
        Response.RpoLimits present = await(bridge.describeRpoLimits());
        if (present.viewOffset() < 0) {
            out.accept(
                    "Nothing was changed: this broker has not read the metadata log yet. Retry, or use another broker's host.");
            return LocalFailover.UNREACHABLE;
        }
        List<Response.LimitedTopic> selected = selected(present);
        List<String> unmatched = arguments.topics().unmatchedBy(names(selected));
        if (selected.isEmpty() || !unmatched.isEmpty()) {
            out.accept("Nothing was changed: this cluster has no RPO limit of mirror '" + arguments.mirror() + "'"
                    + (unmatched.isEmpty() ? "" : " for " + unmatched)
                    + ". Mirrors with limits: "
                    + present.topics().stream()
                            .map(topic -> Limit.stored(topic.limit()).mirror())
                            .distinct()
                            .sorted()
                            .toList()
                    + ". Check the names, and run the command on a broker of the mirror's source.");
            return LocalFailover.REJECTED;
        }
        if (!arguments.confirmed()) {
            out.accept(
                    "The RPO limit of " + names(selected)
                            + " is not released without --yes. If the mirror was failed over, both clusters would accept writes.");
            return LocalFailover.STILL_FENCED;
        }
        out.accept(
                "warning: the destination is not told. Until it reaches this cluster again, disregard the bound that a failover states.");
        long attempt = Math.max(System.currentTimeMillis(), present.highestAttempt() + 1);
        selected.stream()
                .collect(Collectors.groupingBy(
                        topic -> Limit.stored(topic.limit()).destination(),
                        Collectors.mapping(Response.LimitedTopic::topicId, Collectors.toList())))
                .forEach((destination, ids) -> await(bridge.putRpoLimit(
                        Limit.released(attempt, arguments.mirror(), destination).toText(), ids)));
        long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (!selected(await(bridge.describeRpoLimits())).isEmpty()) {
            if (System.nanoTime() - deadlineNs > 0) {
                out.accept(
                        "The release is committed, but this broker has not applied it. Check its connection to the controllers, then retry.");
                return LocalFailover.STILL_FENCED;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        out.accept("Released the RPO limit of " + names(selected) + " for the whole cluster.");
        return LocalFailover.OPEN;
    }

    private List<Response.LimitedTopic> selected(Response.RpoLimits limits) {
        return limits.topics().stream()
                .filter(topic -> Limit.stored(topic.limit()).mirror().equals(arguments.mirror())
                        && arguments.selects(topic.name()))
                .toList();
    }

    private static List<String> names(List<Response.LimitedTopic> topics) {
        return topics.stream().map(Response.LimitedTopic::name).sorted().toList();
    }

    private static <T> T await(CompletableFuture<T> response) {
        return response.copy()
                .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
