// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/** Keeps the server from being used to guess passwords. Failures count per address, so that nobody can lock a user out from elsewhere. Thread-safe. */
public final class LoginThrottle {
    private static final long WINDOW_MS = 60_000;
    private static final int MAX_PER_USER = 5;
    private static final int MAX_PER_ADDRESS = 50;
    private static final int MAX_REMEMBERED = 10_000;

    private record Failed(String address, String user, long atMs) {}

    private final Deque<Failed> failures = new ArrayDeque<>();
    private final Clock clock;

    public LoginThrottle(Clock clock) {
        this.clock = clock;
    }

    /**
     * Runs a login, unless too many have failed in the last minute.
     *
     * @throws CliException API_THROTTLED, or what the login throws
     */
    public Permissions attempt(String address, String user, Supplier<Permissions> login) {
        requireAllowed(address, user);
        try {
            return login.get();
        } catch (CliException e) {
            if (e.error() == CliError.API_UNAUTHENTICATED) {
                add(new Failed(address, user, clock.millis()));
            }
            throw e;
        }
    }

    private synchronized void requireAllowed(String address, String user) {
        long nowMs = clock.millis();
        failures.removeIf(one -> Math.abs(nowMs - one.atMs()) >= WINDOW_MS);
        List<String> users = failures.stream()
                .filter(one -> one.address().equals(address))
                .map(Failed::user)
                .toList();
        if (users.size() >= MAX_PER_ADDRESS || Collections.frequency(users, user) >= MAX_PER_USER) {
            throw CliError.API_THROTTLED.with(address);
        }
    }

    private synchronized void add(Failed failure) {
        failures.addLast(failure);
        if (failures.size() > MAX_REMEMBERED) {
            failures.removeFirst();
        }
    }
}
