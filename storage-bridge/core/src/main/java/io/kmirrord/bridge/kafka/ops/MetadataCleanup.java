// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.ImageListener;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the fences, used epochs, holds and RPO limits of deleted topics from the metadata log. They outlive the topic for a delay,
 * because a mirror can recreate it with the same id while a broker still has the old log, or a client the old leader epoch
 * (hazards.md#returning-replica). Standby controllers count the delay too, so that an election does not restart it. The thread that
 * publishes metadata only hands over an image.
 */
final class MetadataCleanup implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.fence");
    private static final int ROUNDS_PER_DELAY = 10;
    private static final int TOPICS_PER_EVENT = 200;

    private final BrokerNode node;
    private final Pacer pacer;
    private final Duration interval;
    private final LeftoverConfigs leftovers;
    private final AtomicBoolean running = new AtomicBoolean();
    private long startedNs = System.nanoTime();

    MetadataCleanup(BrokerNode node, OperationSettings settings) {
        this.node = node;
        this.pacer = new Pacer(settings.metadataRecordsPerSecond());
        this.interval = settings.cleanupDelay().dividedBy(ROUNDS_PER_DELAY);
        this.leftovers = new LeftoverConfigs(settings.cleanupDelay());
    }

    @Override
    public void onImage(MetadataDelta delta, MetadataImage image) {
        long nowNs = System.nanoTime();
        if (Duration.ofNanos(nowNs - startedNs).compareTo(interval) >= 0
                && node.roles().contains(Response.Role.CONTROLLER)
                && running.compareAndSet(false, true)) {
            startedNs = nowNs;
            Thread thread = new Thread(() -> round(image, nowNs), "kmirrord-bridge-cleanup");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void round(MetadataImage image, long nowNs) {
        try {
            List<LeftoverConfigs.Leftover> due = leftovers.due(
                    image.configs().configMapForResource(FenceRecords.RESOURCE),
                    topicId -> image.topics().getTopic(topicId) != null,
                    nowNs);
            for (int first = 0; first < due.size() && node.claimEpoch() >= 0; first += TOPICS_PER_EVENT) {
                remove(due.subList(first, Math.min(due.size(), first + TOPICS_PER_EVENT)));
            }
        } catch (BridgeException | RuntimeException e) {
            LOG.warn(
                    "failed to remove the fences of deleted topics; retrying in {} s: {}",
                    interval.toSeconds(),
                    e.toString());
        } finally {
            running.set(false);
        }
    }

    private void remove(List<LeftoverConfigs.Leftover> due) throws BridgeException {
        LockSupport.parkNanos(
                pacer.reserve(due.stream().mapToInt(one -> one.configs().size()).sum(), System.nanoTime()));
        ControllerMembers members = new ControllerMembers();
        new ControllerEvents(node, members).write("Cleanup", (controller, version) -> {
            for (BrokerRegistration broker :
                    members.brokerRegistrations(controller).values()) {
                if (broker.fenced()) {
                    throw new BridgeException(
                            ErrorCode.NOT_ENOUGH_REPLICAS,
                            broker.id(),
                            "broker " + broker.id()
                                    + " is down and may still have their logs; start the broker or unregister it");
                }
            }
            return due.stream()
                    .flatMap(one -> one
                            .removable(
                                    topicId -> members.topic(controller, topicId) != null,
                                    key -> FenceRecords.value(members, controller, key))
                            .stream())
                    .map(key -> FenceRecords.config(key, null))
                    .toList();
        });
    }
}
