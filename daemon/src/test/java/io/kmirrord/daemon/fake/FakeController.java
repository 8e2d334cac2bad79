// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The active controller behind a {@link FakeBridge}: creates topics, reserves producer ids, shows fences. Thread-safe by one lock. */
public final class FakeController {
    private final Map<UUID, Fence> fences = new HashMap<>();
    private final Consumer<Request.CreateTopic> created;
    private Map<Integer, String> unguarded = Map.of();
    private @Nullable String refusal;
    private long nextProducerId = 4_000;

    /** @param created called with each topic that is created */
    public FakeController(Consumer<Request.CreateTopic> created) {
        this.created = created;
    }

    public synchronized void fence(UUID id, String text) {
        fences.put(id, Fence.parse("v1;" + text));
    }

    /** Sets the first producer id of the next block. */
    public synchronized void nextProducerId(long next) {
        nextProducerId = next;
    }

    /** Sets the problems of the controllers' storage bridges. */
    public synchronized void unguarded(Map<Integer, String> problems) {
        unguarded = Map.copyOf(problems);
    }

    /** Rejects all further operations; null accepts them again. */
    public synchronized void refuse(@Nullable String why) {
        refusal = why;
    }

    /** A rule for {@link FakeBridge}. */
    public synchronized @Nullable Object answer(Request request) {
        if (request instanceof Request.Describe || request instanceof Request.DescribeLight) {
            return new Response.Description(100, Map.copyOf(fences), List.of());
        }
        if (request instanceof Request.CheckControllers) {
            return new Response.ControllersChecked(unguarded);
        }
        if (refusal != null && request.isForController()) {
            return new BridgeException(ErrorCode.INVALID_REQUEST, refusal);
        }
        if (request instanceof Request.CreateTopic it) {
            created.accept(it);
            return new Response.Written(100);
        }
        if (request instanceof Request.ValidateTopic) {
            return new Response.Written(100);
        }
        if (request instanceof Request.ReserveProducerIds it) {
            if (it.nextProducerId() < nextProducerId) {
                return new BridgeException(ErrorCode.NOT_MONOTONIC, nextProducerId, "below the present");
            }
            nextProducerId = it.nextProducerId();
            return new Response.Written(100);
        }
        return null;
    }
}
