// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Implements {@code fences.required}: halts a starting broker whose bridge is not linked, if it would accept client writes to a mirror
 * partition or to a topic that a switchover has closed or that has an RPO limit. This is the only place where the bridge halts a node, so
 * it acts only on proof: if the evidence cannot be read, the broker keeps running. Confined to the metadata loader's thread.
 */
final class StartGuard {
    private static final String BROKER_STATE = "kafka.server:type=KafkaServer,name=BrokerState";
    /** Kafka's BrokerState values up to this one are NOT_RUNNING, STARTING and RECOVERY. */
    private static final int RECOVERY = 2;

    private static final int MOST_NAMED = 5;

    /** Progress of the broker's startup. */
    enum Stage {
        STARTING,
        STARTED,
        UNKNOWN
    }

    private final Supplier<Stage> stage;
    private final Consumer<String> end;
    private boolean firstImage = true;
    private boolean over;

    /** @param end halts the process with a reason */
    StartGuard(Supplier<Stage> stage, Consumer<String> end) {
        this.stage = stage;
        this.end = end;
    }

    static StartGuard ofThisBroker() {
        return new StartGuard(StartGuard::brokerStage, StartGuard::halt);
    }

    /** Returns whether later metadata can still halt the broker. */
    boolean isActive() {
        return !over;
    }

    /**
     * Checks a metadata image. The first one can be outdated, so every image counts until the broker serves.
     *
     * @param configs of the resource that holds the fences
     * @param topics names by topic id, in Kafka's text form
     */
    void check(Map<String, String> configs, Map<String, String> topics) {
        endFor(
                "is not linked, so it would accept client writes to %d topic(s) that are fenced, closed by a switchover or under an RPO limit",
                "without fences", () -> fenced(configs, topics));
    }

    /** Checks a metadata image on a broker whose bridge lacks only the feature for tiered storage. */
    void checkTiered(Supplier<Set<String>> tieredMirrors) {
        endFor(
                "lacks the feature 'tiered storage', so it could not limit the uploads of %d mirror topic(s)",
                "without replicating them", tieredMirrors);
    }

    private void endFor(String problem, String otherwise, Supplier<Set<String>> topics) {
        if (over) {
            return;
        }
        Stage now = stage.get();
        over = now == Stage.STARTED || (now == Stage.UNKNOWN && !firstImage);
        firstImage = false;
        Set<String> affected = topics.get();
        if (!over && !affected.isEmpty()) {
            end.accept("this broker does not start: its storage bridge "
                    + problem.replace("%d", Integer.toString(affected.size())) + ", including "
                    + affected.stream().limit(MOST_NAMED).toList()
                    + ". The bridge's earlier error in the broker's log gives the cause and the remedy. To start "
                    + otherwise + ", set " + OperationSettings.FENCES_REQUIRED + "=false in the bridge's settings");
        }
    }

    /** Fences stay in the metadata log after a stop and after the deletion of their topic. Neither kind protects anything. */
    private static Set<String> fenced(Map<String, String> configs, Map<String, String> topics) {
        Map<String, String> fences = new HashMap<>();
        topics.forEach((id, name) -> {
            String fence = configs.get(Fence.CONFIG_PREFIX + id);
            if (fence != null) {
                fences.put(name, fence);
            }
        });
        fences.values().removeIf(StartGuard::isOpen);
        Set<String> names = new TreeSet<>(fences.keySet());
        topics.forEach((id, name) -> {
            String hold = configs.get(Hold.CONFIG_PREFIX + id);
            String limit = configs.get(Limit.CONFIG_PREFIX + id);
            if ((hold != null && closes(hold))
                    || (limit != null && Limit.stored(limit).isEnforced())) {
                names.add(name);
            }
        });
        return names;
    }

    /** A draining hold accepts records, and its switchover cannot close a broker whose bridge is not linked. */
    private static boolean closes(String text) {
        try {
            Hold.Step step = Hold.parse(text).step();
            return step == Hold.Step.CLOSED || step == Hold.Step.COMMITTED;
        } catch (IllegalArgumentException e) {
            // A linked bridge treats such a topic as closed too.
            return true;
        }
    }

    private static boolean isOpen(String text) {
        try {
            Fence fence = Fence.parse(text);
            return fence.phase() == Phase.STOPPED
                    && fence.exceptions().values().stream().allMatch(phase -> phase == Phase.STOPPED);
        } catch (IllegalArgumentException e) {
            // A linked bridge treats such a topic as fenced too.
            return false;
        }
    }

    /** The metric is a public interface, unlike the members that failed to link. */
    private static Stage brokerStage() {
        try {
            Object state =
                    ManagementFactory.getPlatformMBeanServer().getAttribute(new ObjectName(BROKER_STATE), "Value");
            if (state instanceof Number number) {
                return number.intValue() <= RECOVERY ? Stage.STARTING : Stage.STARTED;
            }
        } catch (JMException e) {
            BridgeLog.LOG.warn(
                    "cannot read " + BROKER_STATE + "; only the first metadata image is checked for fences", e);
        }
        return Stage.UNKNOWN;
    }

    /** Avoids System.exit, because Kafka's shutdown hook would wait for this thread while the broker continues to start. */
    private static void halt(String reason) {
        BridgeLog.LOG.error(reason);
        System.err.println("kmirrord storage bridge: " + reason);
        Runtime.getRuntime().halt(1);
    }
}
