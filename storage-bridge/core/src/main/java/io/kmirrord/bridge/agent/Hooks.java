// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.HookFailures;
import io.kmirrord.bridge.kafka.HookTarget;
import io.kmirrord.bridge.kafka.HookTarget.ProduceSplit;
import io.kmirrord.bridge.link.Hook;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The only class that the woven code in the broker calls. Never throws: a hook returns its rejection, and the advice throws it outside the
 * section that suppresses exceptions. Without a target, every hook lets the broker continue unchanged.
 */
public final class Hooks {
    private static final HookTarget NONE = sharedServer -> {};
    private static volatile HookTarget target = NONE;
    private static boolean abandoned;
    private static final ThreadLocal<Boolean> MAKING_LEADER = ThreadLocal.withInitial(() -> false);

    private Hooks() {}

    static synchronized void install(HookTarget hooks) {
        if (!abandoned) {
            target = hooks;
        }
    }

    /** Called when the node stops waiting for the bridge. Nothing is installed afterwards. */
    static synchronized void abandon() {
        abandoned = true;
        target = NONE;
    }

    public static void sharedServerBuilt(Object sharedServer) {
        run(Hook.SHARED_SERVER, hooks -> hooks.sharedServerBuilt(sharedServer));
    }

    public static void replicaManagerBuilt(Object replicaManager) {
        run(Hook.REPLICA_MANAGER, hooks -> hooks.replicaManagerBuilt(replicaManager));
    }

    public static void quorumControllerBuilt(Object quorumController) {
        run(Hook.CONTROLLER, hooks -> hooks.quorumControllerBuilt(quorumController));
    }

    public static void transactionCoordinatorBuilt(Object coordinator) {
        run(Hook.TRANSACTION_COORDINATOR, hooks -> hooks.transactionCoordinatorBuilt(coordinator));
    }

    /** Returns true if the advice is to skip the method. */
    public static boolean delaysTransaction(String transactionalId, Object partitions, Object callback) {
        try {
            return target.delaysTransaction(transactionalId, partitions, callback);
        } catch (Throwable t) {
            failed(Hook.ADD_PARTITIONS, t);
            return false;
        }
    }

    /** Returns true if the advice is to skip the method. */
    public static boolean turnsAway(Object apis, Object request) {
        try {
            return target.turnsAway(apis, request);
        } catch (Throwable t) {
            failed(Hook.REQUEST, t);
            return false;
        }
    }

    /** Returns the callback for the coordinator's response. */
    public static Object beforeEndTransaction(String transactionalId, long producerId, Object result, Object callback) {
        try {
            return target.beforeEndTransaction(transactionalId, producerId, result, callback);
        } catch (Throwable t) {
            failed(Hook.END_TRANSACTION, t);
            return callback;
        }
    }

    /** Returns the future to respond with. */
    public static Object consumerHeartbeat(Object request, Object response) {
        try {
            return target.consumerHeartbeat(request, response);
        } catch (Throwable t) {
            failed(Hook.CONSUMER_HEARTBEAT, t);
            return response;
        }
    }

    /** Returns the future to respond with instead, or null to let Kafka respond. */
    public static @Nullable Object controllerCalled(Object request) {
        try {
            return target.controllerCalled(request);
        } catch (Throwable t) {
            failed(Hook.CONTROLLER_CALL, t);
            return null;
        }
    }

    public static void beforeImage(Object delta, Object image) {
        run(Hook.METADATA, hooks -> hooks.beforeImage(delta, image));
    }

    public static void afterImage(Object delta, Object image) {
        run(Hook.METADATA, hooks -> hooks.afterImage(delta, image));
    }

    /** Returns null to allow the append, or otherwise the exception or result for the advice to throw or return. */
    public static @Nullable Object beforeAppend(Object log, Object records, int leaderEpoch, Object origin) {
        try {
            return target.beforeAppend(log, records, leaderEpoch, origin);
        } catch (Throwable t) {
            failed(Hook.APPEND, t);
            return null;
        }
    }

    public static void leaderBegins() {
        MAKING_LEADER.set(true);
    }

    public static void leaderMade(Object partition) {
        MAKING_LEADER.remove();
        run(Hook.MAKE_LEADER, hooks -> hooks.leaderMade(partition));
    }

    /** Returns true if the advice is to skip the method. */
    public static boolean skipsEpochStart(Object log) {
        if (!MAKING_LEADER.get()) {
            return false;
        }
        try {
            return target.skipsEpochStart(log);
        } catch (Throwable t) {
            failed(Hook.EPOCH_START, t);
            return false;
        }
    }

    /** Returns the OffsetAndEpoch that replaces an empty result, or empty. */
    public static Optional<?> endOfUnknownEpoch(Object log, int epoch) {
        try {
            return target.endOfUnknownEpoch(log, epoch);
        } catch (Throwable t) {
            failed(Hook.EPOCH_END, t);
            return Optional.empty();
        }
    }

    public static void followerMade(Object partition, boolean newLeaderEpoch) {
        run(Hook.MAKE_FOLLOWER, hooks -> hooks.followerMade(partition, newLeaderEpoch));
    }

    public static int fetcherId(Object manager, Object topicPartition, int id) {
        try {
            return target.fetcherId(manager, topicPartition, id);
        } catch (Throwable t) {
            failed(Hook.FETCHER_ID, t);
            return id;
        }
    }

    /** See {@link HookTarget#beforeTruncation}. */
    public static @Nullable Object beforeTruncation(Object partition, long offset) {
        try {
            return target.beforeTruncation(partition, offset);
        } catch (Throwable t) {
            failed(Hook.TRUNCATION, t);
            return null;
        }
    }

    public static void logDirsDescribed(Object replicaManager, Object partitions, Object results) {
        run(Hook.LOG_DIRS, hooks -> hooks.logDirsDescribed(replicaManager, partitions, results));
    }

    public static void logSwapped(Object partition) {
        run(Hook.LOG_SWAP, hooks -> hooks.logSwapped(partition));
    }

    /** Returns the exception for the advice to throw, or null. */
    public static @Nullable RuntimeException beforeLogStart(Object log, long offset, Object reason) {
        try {
            return target.beforeLogStart(log, offset, reason);
        } catch (Throwable t) {
            failed(Hook.LOG_START, t);
            return null;
        }
    }

    /** Returns the exception for the advice to throw, or null. */
    public static @Nullable RuntimeException beforeUpload(Object log, Object segment, long end) {
        try {
            return target.beforeUpload(log, segment, end);
        } catch (Throwable t) {
            failed(Hook.UPLOAD, t);
            return null;
        }
    }

    /** Returns the last stable offset for the index entry of a transaction that ended. */
    public static long stableOffset(Object completedTransaction, long stableOffset) {
        try {
            return target.stableOffset(completedTransaction, stableOffset);
        } catch (Throwable t) {
            failed(Hook.STABLE_OFFSET, t);
            return stableOffset;
        }
    }

    /** Returns the first offset that the log cleaner must leave alone. */
    public static long uncleanableOffset(Object log, long offset) {
        try {
            return target.uncleanableOffset(log, offset);
        } catch (Throwable t) {
            failed(Hook.CLEANER, t);
            return 0; // compaction cannot be undone, and the cleaner checks again in its next round
        }
    }

    public static void transactionIndexLoaded(Object index) {
        run(Hook.TRANSACTION_INDEX, hooks -> hooks.transactionIndexLoaded(index));
    }

    /** Returns null to continue unchanged, otherwise {@code {entries or null, callback}}. */
    public static Object @Nullable [] beforeProduce(Object replicaManager, Object entries, Object callback) {
        try {
            ProduceSplit split = target.beforeProduce(replicaManager, entries, callback);
            return split == null ? null : array(split);
        } catch (Throwable t) {
            failed(Hook.PRODUCE, t);
            return null;
        }
    }

    @SuppressWarnings("NullAway") // the first element is null if nothing of the request is left
    private static Object[] array(ProduceSplit split) {
        return new Object[] {split.entries(), split.callback()};
    }

    private static void run(Hook hook, java.util.function.Consumer<HookTarget> call) {
        try {
            call.accept(target);
        } catch (Throwable t) {
            failed(hook, t);
        }
    }

    private static void failed(Hook hook, Throwable t) {
        long count = HookFailures.count(hook);
        if (Long.bitCount(count) == 1) { // the 1st, 2nd, 4th, ...: a hook on the produce path must not flood the log
            BridgeLog.LOG.error("hook " + hook + " failed (its failure number " + count + "). " + hook.failure(), t);
        }
    }
}
