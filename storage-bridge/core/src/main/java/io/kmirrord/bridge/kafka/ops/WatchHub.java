// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the partitions that this node leads and follows. The thread that publishes metadata only stores the newest image; a thread of the
 * bridge compares images and calls the sinks. Images that arrive faster than that thread can process them are skipped. The same thread
 * raises high watermarks that would otherwise stay stuck. Thread-safe.
 */
final class WatchHub {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge");
    /** The claim of a controller changes without an image. */
    private static final long CLAIM_POLL_MS = 200;

    private static final long RAISE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BrokerNode node;
    private final Replicas replicas;
    private final Object lock = new Object();
    private final List<Stream> streams = new ArrayList<>();
    private final List<Stream> fresh = new ArrayList<>();
    private @Nullable MetadataImage newest;
    private @Nullable Thread thread;

    /** Compared by identity, because two streams may share a sink. */
    private static final class Stream {
        private final Consumer<Response.WatchUpdate> sink;

        Stream(Consumer<Response.WatchUpdate> sink) {
            this.sink = sink;
        }
    }

    WatchHub(BrokerNode node, Replicas replicas) {
        this.node = node;
        this.replicas = replicas;
        node.addImageListener(this::onImage);
    }

    private void onImage(MetadataDelta delta, MetadataImage image) {
        synchronized (lock) {
            newest = image;
            lock.notifyAll();
        }
    }

    /** Starts a stream; it ends when the handle is closed. */
    AutoCloseable watch(Consumer<Response.WatchUpdate> sink) {
        Stream stream = new Stream(sink);
        synchronized (lock) {
            fresh.add(stream);
            if (thread == null) {
                thread = new Thread(this::run, "kmirrord-bridge-watch");
                thread.setDaemon(true);
                thread.start();
            }
            lock.notifyAll();
        }
        return () -> {
            synchronized (lock) {
                fresh.remove(stream);
                streams.remove(stream);
            }
        };
    }

    private void run() {
        LocalReplicas known = new LocalReplicas(node.nodeId());
        int claim = -1;
        long raisedNanos = System.nanoTime();
        while (true) {
            MetadataImage image;
            List<Stream> starting;
            synchronized (lock) {
                try {
                    if (fresh.isEmpty() || newest == null) {
                        lock.wait(CLAIM_POLL_MS);
                    }
                } catch (InterruptedException e) {
                    thread = null;
                    return;
                }
                image = newest;
                starting = List.copyOf(fresh);
            }
            if (image == null) {
                continue;
            }
            try {
                LocalReplicas.Change change = known.apply(image);
                change.removed().forEach(replicas::forget);
                int nowClaim = node.claimEpoch();
                if (!change.isEmpty() || nowClaim != claim) {
                    claim = nowClaim;
                    report(new Response.WatchUpdate(false, image.offset(), claim, change.changed(), change.removed()));
                }
                start(starting, new Response.WatchUpdate(true, image.offset(), claim, known.all(), List.of()));
                if (System.nanoTime() - raisedNanos > RAISE_NANOS) {
                    replicas.raiseHighWatermarks();
                    raisedNanos = System.nanoTime();
                }
            } catch (RuntimeException e) {
                LOG.error("a watch failed to process the metadata image at offset {}", image.offset(), e);
            }
        }
    }

    private void start(List<Stream> starting, Response.WatchUpdate snapshot) {
        for (Stream stream : starting) {
            boolean wanted;
            synchronized (lock) {
                wanted = fresh.remove(stream);
                if (wanted) {
                    streams.add(stream);
                }
            }
            if (wanted) {
                call(stream, snapshot);
            }
        }
    }

    private void report(Response.WatchUpdate update) {
        List<Stream> all;
        synchronized (lock) {
            all = List.copyOf(streams);
        }
        for (Stream stream : all) {
            call(stream, update);
        }
    }

    private static void call(Stream stream, Response.WatchUpdate update) {
        try {
            stream.sink.accept(update);
        } catch (RuntimeException e) {
            LOG.warn("a watch stream failed and missed the update at metadata offset {}", update.metadataOffset(), e);
        }
    }
}
