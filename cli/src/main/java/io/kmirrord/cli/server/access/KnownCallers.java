// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.cli.server.http.ApiRequest;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Remembers which credentials Kafka has accepted from which address, as salted digests. It authenticates no one: it only lets such a
 * caller pass the limits that others' failures have exhausted. The address is included because passing them reveals a correct guess.
 * Thread-safe.
 */
public final class KnownCallers {
    private static final int MAX_REMEMBERED = 10_000;

    private final String salt = UUID.randomUUID().toString();

    /** The least recently used first. */
    private final Set<UUID> digests = new LinkedHashSet<>();

    public synchronized boolean contains(ApiRequest request) {
        return digests.contains(digest(request));
    }

    public synchronized void add(ApiRequest request) {
        remove(request);
        digests.add(digest(request));
        if (digests.size() > MAX_REMEMBERED) {
            digests.remove(digests.iterator().next());
        }
    }

    public synchronized void remove(ApiRequest request) {
        digests.remove(digest(request));
    }

    private UUID digest(ApiRequest request) {
        return UUID.nameUUIDFromBytes(String.join("\n", salt, request.address(), request.header("authorization"))
                .getBytes(StandardCharsets.UTF_8));
    }
}
