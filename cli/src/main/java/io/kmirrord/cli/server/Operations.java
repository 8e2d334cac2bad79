// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.server.http.Slots;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statetopic.kafka.Threads;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs accepted requests in the background, each at most once. Of all servers that receive a request, the one whose claim is first in
 * the state topic runs it, and the others only read its receipt. Even an interrupted operation is not resumed: a later command, on either
 * cluster, may have reversed it. Thread-safe.
 */
final class Operations implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);
    private static final Pattern KEY = Pattern.compile("[!-~]{1,200}");
    private static final int MAX_RUNNING = 16;
    private static final int MAX_ENDED = 8;
    private static final Duration RENEWAL = Receipt.LEASE.dividedBy(6);

    /** Short, because no server runs a claim whose write has timed out. The winner renews it immediately. */
    private static final Duration CLAIM_LEASE = RENEWAL.multipliedBy(2);

    /** Separate from the other operations, which wait for their timeouts once the source is lost. */
    private final Slots failovers = new Slots(MAX_RUNNING, 4);

    private final Slots others = new Slots(MAX_RUNNING, 4);

    /** Two for each operation: one runs it, and one keeps its receipt. */
    private final ExecutorService threads = Threads.pool("mirrorctl-operation", 4 * MAX_RUNNING);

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

    Optional<Receipt> find(LazyState state, String mirror, String id, Clock clock) {
        return Optional.ofNullable(recent.get(id))
                .filter(one -> one.operation().mirror().equals(mirror))
                .or(() -> state.get()
                        .readToEnd(view -> Receipt.read(view, mirror, id))
                        .map(stored -> stored.asOf(clock.millis())));
    }

    /**
     * Returns the receipt of a request, and starts its operation unless it was accepted before.
     *
     * @param admit checks a new request and returns its action
     * @throws CliException API_KEY_REUSED, API_BUSY, and the errors of {@code admit}; the operation has then not started
     */
    Receipt submit(Invocation call, LazyState state, Input input, String id, Supplier<Actions.Action> admit) {
        Receipt receipt = find(state, call.mirror(), id, call.clock())
                .orElseGet(() -> start(call, state, input, id, admit.get()));
        if (!receipt.fingerprint().equals(digest(input.canonical()))) {
            throw CliError.API_KEY_REUSED.with(
                    receipt.operation().verb(), receipt.operation().at());
        }
        return receipt;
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
        Receipt receipt = new Receipt(
                digest(input.canonical()), input.quotesCoordinator(), running, stamp.nowMs() + CLAIM_LEASE.toMillis());
        Slots slots = input.isFailover() ? failovers : others;
        if (!slots.take(principal)) {
            throw slots.exhausted("operations", "principal");
        }
        boolean won = false;
        try {
            String nonce = call.stamp().operationId();
            RecordValue first = state.get().claim(receipt.claim(stamp, nonce));
            won = Receipt.hasNonce(first, nonce);
            if (!won) {
                return Receipt.ofClaim(first)
                        .or(() -> state.get().readToEnd(view -> Receipt.read(view, call.mirror(), id)))
                        .orElseGet(() -> new Receipt(receipt.fingerprint(), true, running, 0))
                        .asOf(call.clock().millis());
            }
        } finally {
            if (!won) {
                slots.release(principal);
            }
        }
        recent.put(id, receipt);
        Run run = new Run(call, state.handOver(), receipt, stamp, input.isFailover());
        threads.execute(() -> run.carryOut(action, slots));
        return receipt;
    }

    /** An operation whose claim has won. */
    private final class Run {
        private final Invocation call;
        private final LazyState state;
        private final Receipt receipt;
        private final Stamp stamp;
        private final boolean failover;

        Run(Invocation call, LazyState state, Receipt receipt, Stamp stamp, boolean failover) {
            this.call = call;
            this.state = state;
            this.receipt = receipt;
            this.stamp = stamp;
            this.failover = failover;
        }

        void carryOut(Actions.Action action, Slots slots) {
            OperationReport result = receipt.operation().unknown();
            try (state) {
                RepeatedFailovers.Effects before = effects();
                renew();
                result = await(threads.submit(() -> result(receipt.operation(), state, action)));
                call.note(result.url() + " " + result.state());
                boolean repeated = failover && before.equals(effects()) && isFinal(result);
                store(receipt.with(result), repeated);
                if (repeated) {
                    state.get()
                            .write(state.get()
                                    .read(view -> RepeatedFailovers.tombstones(
                                            view,
                                            call.mirror(),
                                            receipt.operation().by())));
                }
            } catch (CliException e) {
                call.note("warning: failed to store the result of " + result.url() + ": " + e.detail());
            } catch (ExecutionException e) {
                LOG.error("{} failed", result.url(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                slots.release(result.by());
                remember(receipt.with(result));
            }
        }

        /** The coordinator can still carry out a request that has timed out, so its receipt stays while the quota has room. */
        private boolean isFinal(OperationReport result) {
            return result.error() == null
                    || result.error().exitCode() != ExitCode.TIMEOUT
                    || state.get()
                            .read(view -> StateQuota.of(
                                    view, call.mirror(), call.clock().millis()))
                            .isUsedByTeam();
        }

        private RepeatedFailovers.Effects effects() {
            return state.get().read(view -> RepeatedFailovers.Effects.of(view, call.mirror()));
        }

        private OperationReport await(Future<OperationReport> result) throws InterruptedException, ExecutionException {
            while (true) {
                try {
                    return result.get(RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    renew();
                }
            }
        }

        private void renew() {
            try {
                store(receipt.renewed(call.clock().millis()), false);
            } catch (CliException e) {
                call.note("warning: other servers may report "
                        + receipt.operation().url() + " as UNKNOWN: " + e.detail());
            }
        }

        private void store(Receipt next, boolean repeated) {
            state.get().write(List.of(next.record(stamp.at(call.clock().millis()), repeated)));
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
