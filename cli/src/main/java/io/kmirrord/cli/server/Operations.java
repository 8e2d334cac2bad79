// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.server.http.Slots;
import io.kmirrord.statemachine.view.ApiReceipts;
import io.kmirrord.statetopic.kafka.Threads;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs accepted requests in the background, each at most once. The receipt is stored before the first change, and a repeated request
 * only reads it. Even an interrupted operation is not resumed: a later command, on either cluster, may have reversed it. Thread-safe.
 */
final class Operations implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);
    private static final Pattern KEY = Pattern.compile("[!-~]{1,200}");
    private static final int MAX_RUNNING = 16;
    private static final int MAX_ENDED = 8;

    /** Apart from the others, which wait for their timeouts once the source is lost. */
    private final Slots failovers = new Slots(MAX_RUNNING, 4);

    private final Slots others = new Slots(MAX_RUNNING, 4);
    private final ExecutorService threads = Threads.pool("mirrorctl-operation", 2 * MAX_RUNNING);

    /** The ids whose receipts are being written. */
    private final Set<String> accepting = ConcurrentHashMap.newKeySet();

    /** By id: the running operations, and the full results of the last ones. */
    private final Map<String, Receipt> recent = new ConcurrentHashMap<>();

    private final Deque<String> ended = new ArrayDeque<>();

    /** Returns the id of a request. The keys of different principals and mirrors are independent. */
    static String id(String principal, String mirror, String key) {
        if (!KEY.matcher(key).matches()) {
            throw CliError.API_BAD_REQUEST.with(
                    "a change needs the header Idempotency-Key with a new value, such as a UUID; accepted: 1 to 200 ASCII characters without spaces");
        }
        return digest(principal + "\n" + mirror + "\n" + key);
    }

    private static String digest(String text) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    Optional<Receipt> find(LazyState state, String mirror, String id) {
        return Optional.ofNullable(recent.get(id))
                .filter(one -> one.operation().mirror().equals(mirror))
                .or(() -> state.get().readToEnd(view -> Receipt.read(view, mirror, id)));
    }

    /**
     * Returns the receipt of a request, and starts its operation unless it was accepted before.
     *
     * @param admit checks a new request and returns its action
     * @throws CliException API_KEY_REUSED, API_BUSY, and what {@code admit} throws; the operation has then not started
     */
    Receipt submit(Invocation call, LazyState state, Input input, String id, Supplier<Actions.Action> admit) {
        if (!accepting.add(id)) {
            throw CliError.API_BUSY.with("one concurrent request per Idempotency-Key");
        }
        try {
            Receipt receipt =
                    find(state, call.mirror(), id).orElseGet(() -> start(call, state, input, id, admit.get()));
            if (!receipt.fingerprint().equals(digest(input.canonical()))) {
                throw CliError.API_KEY_REUSED.with(
                        receipt.operation().verb(), receipt.operation().at());
            }
            return receipt;
        } finally {
            accepting.remove(id);
        }
    }

    private Receipt start(Invocation call, LazyState state, Input input, String id, Actions.Action action) {
        Stamp stamp = new Stamp(id, call.clock().millis(), call.stamp().operator());
        String principal = stamp.operator().user();
        OperationReport running = new OperationReport(
                id,
                new Route.Target(Route.OPERATION, call.mirror(), id).path(),
                call.mirror(),
                input.route().verb(),
                principal,
                Durations.utc(stamp.nowMs()),
                OperationReport.State.RUNNING,
                null,
                null,
                null,
                false);
        Receipt receipt = new Receipt(digest(input.canonical()), input.quotesCoordinator(), running);
        Slots slots = input.route() == Route.FAILOVER || input.route() == Route.STOP ? failovers : others;
        if (!slots.take(principal)) {
            throw slots.exhausted("operations", "principal");
        }
        try {
            state.get()
                    .write(List.of(
                            stamp.operation(call.mirror(), ApiReceipts.VERB, List.of()),
                            receipt.with(running.unknown()).record(stamp)));
        } catch (RuntimeException e) {
            slots.release(principal);
            throw e;
        }
        recent.put(id, receipt);
        LazyState own = state.handOver();
        threads.execute(() -> run(call, own, receipt, stamp, action, slots));
        return receipt;
    }

    private void run(
            Invocation call, LazyState state, Receipt receipt, Stamp stamp, Actions.Action action, Slots slots) {
        OperationReport result = receipt.operation().unknown();
        try (state) {
            result = result(receipt.operation(), state, action);
            call.note(result.url() + " " + result.state());
            state.get()
                    .write(List.of(
                            receipt.with(result).record(stamp.at(call.clock().millis()))));
        } catch (CliException e) {
            call.note("warning: failed to store the result of " + result.url() + ": " + e.detail());
        } finally {
            slots.release(result.by());
            remember(receipt.with(result));
        }
    }

    private static OperationReport result(OperationReport running, LazyState state, Actions.Action action) {
        try {
            return running.ended(action.run(state));
        } catch (CliException e) {
            return running.failed(e);
        } catch (RuntimeException e) {
            LOG.error("{} failed", running.url(), e);
            return running.failed(new CliException(ExitCode.INTERNAL, "internal error; see the server's log"));
        }
    }

    private synchronized void remember(Receipt receipt) {
        recent.put(receipt.operation().id(), receipt);
        ended.addLast(receipt.operation().id());
        if (ended.size() > MAX_ENDED) {
            recent.remove(ended.removeFirst());
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
