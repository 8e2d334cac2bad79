// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to the local bridge, and retries them after retriable errors. It sends only as many at a time as the bridge forwards
 * together; the others wait in a queue, where their timeout has not started yet. A request whose result is cancelled is neither
 * sent nor retried any more. Thread-safe.
 */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
final class RepeatedCalls {
    private static final int AT_ONCE = 64;
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** Attempts to take a fence that another mirror still holds: it may be about to release it. */
    private static final int CHECKS = 6;

    private final BridgeClient bridge;
    private final Backoff backoff;
    private final SequencedMap<CompletableFuture<?>, Runnable> waiting = new LinkedHashMap<>();
    private int underWay;

    RepeatedCalls(BridgeClient bridge, Backoff backoff) {
        this.bridge = bridge;
        this.backoff = backoff;
    }

    <R extends Response> CompletableFuture<R> send(Request request, Class<R> form) {
        CompletableFuture<R> outcome = new CompletableFuture<>();
        Runnable first = () -> attempt(request, form, System.nanoTime() + PATIENCE.toNanos(), 1, outcome);
        synchronized (this) {
            if (underWay == AT_ONCE) {
                waiting.put(outcome, first);
                Futures.onEnd(outcome, () -> withdraw(outcome));
                return outcome;
            }
            underWay++;
        }
        first.run();
        return outcome;
    }

    private synchronized void withdraw(CompletableFuture<?> outcome) {
        waiting.remove(outcome);
    }

    private void ended() {
        Map.Entry<CompletableFuture<?>, Runnable> next;
        synchronized (this) {
            next = waiting.pollFirstEntry();
            underWay -= next == null ? 1 : 0;
        }
        if (next != null) {
            next.getValue().run();
        }
    }

    private <R extends Response> void attempt(
            Request request, Class<R> form, long deadlineNs, int number, CompletableFuture<R> outcome) {
        if (outcome.isDone()) {
            ended();
            return;
        }
        var _ = bridge.send(request, form).whenComplete((answer, failure) -> {
            if (failure == null) {
                ended();
                outcome.complete(answer);
                return;
            }
            Throwable problem = Problems.unwrap(failure);
            if (mayPass(request, problem, number) && System.nanoTime() - deadlineNs < 0) {
                long delayMs =
                        backoff.delay(number, ThreadLocalRandom.current()).toMillis();
                CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS)
                        .execute(() -> attempt(request, form, deadlineNs, number + 1, outcome));
            } else {
                ended();
                outcome.completeExceptionally(problem);
            }
        });
    }

    private static boolean mayPass(Request request, Throwable problem, int number) {
        if (!(problem instanceof BridgeException refusal)) {
            return problem instanceof java.io.IOException;
        }
        if (request instanceof Request.ValidateTopic && refusal.code() == ErrorCode.NOT_ENOUGH_REPLICAS) {
            // This is the result of a validation, which does not wait for more brokers.
            return false;
        }
        return refusal.code().remedy() == ErrorCode.Remedy.RETRY
                || refusal.code() == ErrorCode.NOT_CONTROLLER
                || (refusal.code() == ErrorCode.NOT_MONOTONIC
                        && request instanceof Request.AdvanceFence
                        && number < CHECKS);
    }
}
