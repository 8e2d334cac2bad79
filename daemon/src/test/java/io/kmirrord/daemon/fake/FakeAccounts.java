// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.threads.Calls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Quotas and users of a cluster in memory. Thread-safe by one lock. */
public final class FakeAccounts implements ClusterAccounts {
    private final Map<String, Map<String, Double>> quotas = new HashMap<>();
    private final Map<String, List<String>> users = new HashMap<>();
    private @Nullable RuntimeException quotaFailure;
    private @Nullable RuntimeException userFailure;
    private boolean silent;

    public synchronized void quota(String entity, String key, double value) {
        quotas.computeIfAbsent(entity, name -> new HashMap<>()).put(key, value);
    }

    public synchronized void user(String name, String... mechanisms) {
        users.put(name, List.of(mechanisms));
    }

    /** Sets the exception that quota requests fail with; null for none. */
    public synchronized void failQuotas(@Nullable RuntimeException reason) {
        quotaFailure = reason;
    }

    /** Sets the exception that user requests fail with; null for none. */
    public synchronized void failUsers(@Nullable RuntimeException reason) {
        userFailure = reason;
    }

    /** Stops responding to requests. */
    public synchronized void fallSilent() {
        silent = true;
    }

    @Override
    public synchronized Map<String, Map<String, Double>> quotas() {
        return answer(Map.copyOf(quotas), quotaFailure);
    }

    @Override
    public synchronized Map<String, List<String>> users() {
        // Map.copyOf takes quadratic time for many numbered names, whose hash codes are adjacent.
        return answer(new HashMap<>(users), userFailure);
    }

    @Override
    public Optional<String> ownUser() {
        return Optional.of("mirror");
    }

    private <T> T answer(T value, @Nullable RuntimeException failure) {
        if (silent) {
            Calls.await(CompletableFuture::new);
        }
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
        return value;
    }
}
