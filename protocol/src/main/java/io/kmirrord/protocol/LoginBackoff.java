// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out attempts after {@link ErrorCategory#UNAUTHENTICATED}, so that no account gets locked: 30 to 60 s after the first rejection,
 * doubling with each consecutive one up to 5 to 10 min. Until then every connection attempt fails with the same error. A successful
 * authentication ends the back-off. Thread-safe, never blocks.
 *
 * <p>A rejection applies to the broker that sent it. Credentials that two brokers have rejected, and none has accepted since, are not sent
 * to any other broker either.
 */
public final class LoginBackoff {

    private static final Backoff DELAYS = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(10));

    /** A peer is forgotten if it is not tried for this long after its last back-off. */
    private static final long FORGOTTEN_NANOS = Duration.ofHours(1).toNanos();

    /** Credentials that were accepted within this time may be used by many connections concurrently. */
    private static final long TRUSTED_NANOS = Duration.ofSeconds(10).toNanos();

    private record Refusal(WireException error, int inARow, long untilNanos) {
        Refusal endingBy(long latestNanos) {
            return untilNanos - latestNanos > 0 ? new Refusal(error, inARow, latestNanos) : this;
        }
    }

    private final LongSupplier nanos;
    private final RandomGenerator random;

    /** All guarded by this. */
    private final Map<Endpoint, Refusal> peers = new HashMap<>();

    /** Endpoints that rejected the credentials since the last successful authentication. */
    private final Set<Endpoint> refusing = new HashSet<>();

    private @Nullable Refusal everywhere;
    private @Nullable Long acceptedNanos;
    /** Completes when the leading authentication attempt ends; null when there is none. */
    private @Nullable CompletableFuture<Void> first;

    /** Starts with no rejections. */
    public LoginBackoff() {
        this(System::nanoTime, new Random());
    }

    LoginBackoff(LongSupplier nanos, RandomGenerator random) {
        this.nanos = nanos;
        this.random = random;
    }

    /** Returns the rejection that still blocks connections to a peer, or null. */
    public synchronized @Nullable WireException refusal(Peer peer) {
        Refusal own = peers.get(peer.advertised());
        for (Refusal refusal : new @Nullable Refusal[] {everywhere, own}) {
            if (refusal != null && refusal.untilNanos() - nanos.getAsLong() > 0) {
                return refusal.error();
            }
        }
        return null;
    }

    /** Records an UNAUTHENTICATED error from a peer. */
    public synchronized void refused(Peer peer, WireException error) {
        peers.values().removeIf(old -> nanos.getAsLong() - old.untilNanos() > FORGOTTEN_NANOS);
        peers.put(peer.advertised(), next(peers.get(peer.advertised()), error));
        if (error.error() == Errors.SASL_AUTHENTICATION_FAILED) {
            refusing.add(peer.advertised());
            if (refusing.size() > 1) {
                everywhere = next(everywhere, error);
            }
        }
    }

    private Refusal next(@Nullable Refusal before, WireException error) {
        int inARow = before == null ? 1 : before.inARow() + 1;
        return new Refusal(
                error, inARow, nanos.getAsLong() + DELAYS.delay(inARow, random).toNanos());
    }

    private synchronized void accepted(Peer peer) {
        peers.remove(peer.advertised());
        refusing.clear();
        everywhere = null;
        acceptedNanos = nanos.getAsLong();
    }

    /** Caps the current back-offs at the given time. Attempts still run one at a time, and the next rejection gets its full back-off. */
    public synchronized void shorten(Duration longest) {
        long latestNanos = nanos.getAsLong() + longest.toNanos();
        peers.replaceAll((peer, refusal) -> refusal.endingBy(latestNanos));
        everywhere = everywhere == null ? null : everywhere.endingBy(latestNanos);
    }

    /** Allows all attempts immediately, because the rejected credentials have changed. */
    public synchronized void reset() {
        peers.clear();
        refusing.clear();
        everywhere = null;
    }

    /**
     * Runs an authentication attempt and records its outcome. Unless these credentials were accepted recently, one attempt goes first and
     * the others wait for its outcome, so that connections that are lost together do not all try a wrong password.
     *
     * @return the result of the attempt, or the rejection that prevents it
     */
    public <T> CompletionStage<T> login(Peer peer, Supplier<? extends CompletionStage<T>> login) {
        CompletableFuture<Void> mine = new CompletableFuture<>();
        synchronized (this) {
            WireException refusal = refusal(peer);
            if (refusal != null) {
                return CompletableFuture.failedFuture(refusal);
            }
            CompletableFuture<Void> ahead = first;
            Long accepted = acceptedNanos;
            boolean trusted = accepted != null && nanos.getAsLong() - accepted < TRUSTED_NANOS;
            if (!trusted && ahead != null) {
                return ahead.thenCompose(over -> login(peer, login));
            }
            if (!trusted) {
                first = mine;
            }
        }
        return CompletableFuture.completedFuture(null)
                .thenCompose(now -> login.get())
                .whenComplete((done, failure) -> {
                    finish(peer, failure, mine);
                    mine.complete(null);
                });
    }

    @SuppressWarnings("ReferenceEquality") // Only this attempt may clear the field.
    private synchronized void finish(Peer peer, @Nullable Throwable failure, CompletableFuture<Void> mine) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (failure == null) {
            accepted(peer);
        } else if (cause instanceof WireException wire && wire.category() == ErrorCategory.UNAUTHENTICATED) {
            refused(peer, wire);
        }
        if (first == mine) {
            first = null;
        }
    }
}
