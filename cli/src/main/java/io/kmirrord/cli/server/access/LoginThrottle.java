// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Limits the guessing of a user's password from one address to two attempts per second. Behind a proxy the failures can be anyone's, so
 * they never count against another user, and only for seconds. A client that repeats an old password is stopped at half of the limit,
 * which leaves the rest to the user. Thread-safe.
 */
public final class LoginThrottle {
    private static final long WINDOW_MS = 5_000;
    private static final int MAX_PER_USER = 10;
    private static final int MAX_REMEMBERED = 10_000;

    private record Failed(String origin, UUID digest, long atMs) {}

    private final Deque<Failed> failures = new ArrayDeque<>();
    private final String salt = UUID.randomUUID().toString();
    private final Clock clock;

    public LoginThrottle(Clock clock) {
        this.clock = clock;
    }

    /**
     * Runs an authentication attempt; blocks.
     *
     * @param cluster its name, because credentials can be valid on only one of two clusters
     * @throws CliException API_THROTTLED, or the error of the attempt
     */
    public Permissions attempt(String cluster, String address, Credentials credentials, Supplier<Permissions> login) {
        String origin = String.join("\n", cluster, address, credentials.user());
        UUID digest = UUID.nameUUIDFromBytes((salt + credentials.secret()).getBytes(StandardCharsets.UTF_8));
        List<Failed> earlier = recent(origin);
        boolean repeated = earlier.stream().anyMatch(one -> one.digest().equals(digest));
        if (earlier.size() >= (repeated ? MAX_PER_USER / 2 : MAX_PER_USER)) {
            throw CliError.API_THROTTLED.with(address);
        }
        try {
            return login.get();
        } catch (CliException e) {
            if (e.error() == CliError.API_UNAUTHENTICATED) {
                add(new Failed(origin, digest, clock.millis()));
            }
            throw e;
        }
    }

    private synchronized List<Failed> recent(String origin) {
        long nowMs = clock.millis();
        failures.removeIf(one -> Math.abs(nowMs - one.atMs()) >= WINDOW_MS);
        return failures.stream().filter(one -> one.origin().equals(origin)).toList();
    }

    private synchronized void add(Failed failure) {
        failures.addLast(failure);
        if (failures.size() > MAX_REMEMBERED) {
            failures.removeFirst();
        }
    }
}
