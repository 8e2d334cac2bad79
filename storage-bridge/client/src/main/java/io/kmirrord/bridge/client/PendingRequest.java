// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.client;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.IOException;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A submitted request that has no response yet. Confined to the client's thread after submission. */
final class PendingRequest<R extends Response> {
    private static final System.Logger LOG = System.getLogger(PendingRequest.class.getName());

    final Request request;
    long deadlineNs;
    private final Class<R> form;
    private final CompletableFuture<R> future;
    private final Runnable onReleased;
    private final Runnable onCompleted;
    private boolean released;

    /**
     * Creates a pending request.
     *
     * @param onReleased the caller's callback, run once when its buffers are free again, before the future completes
     * @param onCompleted run once after the request has received a response or failed, before the future completes
     */
    PendingRequest(
            Request request,
            Class<R> form,
            CompletableFuture<R> future,
            long deadlineNs,
            Runnable onReleased,
            Runnable onCompleted) {
        this.request = request;
        this.form = form;
        this.future = future;
        this.deadlineNs = deadlineNs;
        this.onReleased = onReleased;
        this.onCompleted = onCompleted;
    }

    /** Returns whether the request needs the lock of any of the given partitions. */
    boolean concerns(Set<TopicIdPartition> partitions) {
        if (request instanceof Request.Describe describe) {
            return !Collections.disjoint(partitions, describe.partitions());
        }
        if (request instanceof Request.DescribeLight describe) {
            return !Collections.disjoint(partitions, describe.partitions());
        }
        if (request instanceof Request.Await await) {
            return partitions.contains(await.partition());
        }
        return request instanceof Request.Read read
                ? partitions.contains(read.partition())
                : partitions.contains(request.orderedBy());
    }

    boolean isReleased() {
        return released;
    }

    void release() {
        if (released) {
            return;
        }
        released = true;
        try {
            onReleased.run();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "callback of " + request.getClass().getSimpleName() + " failed",
                    e);
        }
    }

    void answer(Response response) {
        if (response instanceof Response.Refused refused) {
            fail(refused.toException());
        } else if (form.isInstance(response)) {
            release();
            onCompleted.run();
            future.complete(form.cast(response));
        } else {
            fail(new IOException("the bridge responded with "
                    + response.getClass().getSimpleName() + "; expected: " + form.getSimpleName()));
        }
    }

    void fail(Exception problem) {
        release();
        onCompleted.run();
        future.completeExceptionally(problem);
    }
}
