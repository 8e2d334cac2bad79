// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadataManager;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.LocalLog;
import org.apache.kafka.storage.internals.log.LogCleanerManager;
import org.apache.kafka.storage.internals.log.LogCleaningState;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Accessors for private members of the broker. Each is listed in {@link ReflectiveMembers}, so the link check has verified that it exists.
 * Stateless, thread-safe.
 */
public final class BrokerMembers {
    private static final Field PARTITION_LOCK = field(Partition.class, "leaderIsrUpdateLock");
    private static final Field FUTURE_LOG_LOCK = field(Partition.class, "futureLogLock");
    private static final Method INCREMENT_HIGH_WATERMARK =
            method(Partition.class, "maybeIncrementLeaderHW", UnifiedLog.class, long.class);
    private static final Method CLEANING_STATE = method(LogCleanerManager.class, "cleaningState", TopicPartition.class);
    private static final Field LOG_LOCK = field(UnifiedLog.class, "lock");
    private static final Field LOCAL_LOG = field(UnifiedLog.class, "localLog");
    private static final Field LOCAL_LOG_START = field(UnifiedLog.class, "localLogStartOffset");
    private static final Field PRODUCERS = field(ProducerStateManager.class, "producers");
    private static final Field PRODUCER_COUNT = field(ProducerStateManager.class, "producerIdCount");
    private static final Field BATCHES = field(ProducerStateEntry.class, "batchMetadata");

    /** Looked up on first use, because only the feature for tiered storage needs them. */
    private static final class Tiered {
        static final Field HIGHEST_UPLOADED = field(UnifiedLog.class, "highestOffsetInRemoteStorage");
        static final Field REMOTE_METADATA = field(RemoteLogManager.class, "remoteLogMetadataManagerPlugin");
    }

    private BrokerMembers() {}

    /** Returns the lock that appends hold for reading and leadership changes for writing. */
    public static ReentrantReadWriteLock lock(Partition partition) {
        return (ReentrantReadWriteLock) get(PARTITION_LOCK, partition);
    }

    /**
     * Returns the monitor that makes a follower's append and the swap of a moved log mutually exclusive. The swap takes it before the write
     * lock, so any code that needs both must take them in this order.
     */
    public static Object futureLogLock(Partition partition) {
        return get(FUTURE_LOG_LOCK, partition);
    }

    /** Raises the high watermark if the replicas allow; returns whether it did. The caller holds the read lock. */
    public static boolean maybeIncrementHighWatermark(Partition partition, UnifiedLog log, long nowMs) {
        return (boolean) invoke(INCREMENT_HIGH_WATERMARK, partition, log, nowMs);
    }

    /** Returns whether a cleaning round of a log is in progress. */
    public static boolean isCleaning(LogCleanerManager cleaner, TopicPartition partition) {
        return invoke(CLEANING_STATE, cleaner, partition)
                .equals(Optional.of(LogCleaningState.LOG_CLEANING_IN_PROGRESS));
    }

    private static Object invoke(Method method, Object owner, Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Returns the monitor under which the log and its producer state change. */
    public static Object lock(UnifiedLog log) {
        return get(LOG_LOCK, log);
    }

    /** Returns the segments and the recovery point; changed only under {@link #lock(UnifiedLog)}. */
    public static LocalLog localLog(UnifiedLog log) {
        return (LocalLog) get(LOCAL_LOG, log);
    }

    /** Returns the offset below which the broker considers the log uploaded; 0 until it has read the remote metadata. */
    public static long uploadedEnd(UnifiedLog log) {
        return (long) get(Tiered.HIGHEST_UPLOADED, log) + 1;
    }

    static void setLocalLogStartOffset(UnifiedLog log, long offset) {
        try {
            LOCAL_LOG_START.setLong(log, offset);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot set " + LOCAL_LOG_START, e);
        }
    }

    public static RemoteLogMetadataManager remoteMetadata(RemoteLogManager manager) {
        return (RemoteLogMetadataManager) ((Plugin<?>) get(Tiered.REMOTE_METADATA, manager)).get();
    }

    /** Returns the live map; changed only under {@link #lock(UnifiedLog)}. */
    @SuppressWarnings("unchecked") // the type that the field declares
    static Map<Long, ProducerStateEntry> producers(ProducerStateManager manager) {
        return (Map<Long, ProducerStateEntry>) get(PRODUCERS, manager);
    }

    static void setProducerCount(ProducerStateManager manager, int count) {
        try {
            PRODUCER_COUNT.setInt(manager, count);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot set " + PRODUCER_COUNT, e);
        }
    }

    /** Returns the live queue of the last batches; changed only under {@link #lock(UnifiedLog)}. */
    @SuppressWarnings("unchecked") // the type that the field declares
    static Deque<BatchMetadata> batches(ProducerStateEntry entry) {
        return (Deque<BatchMetadata>) get(BATCHES, entry);
    }

    private static Field field(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("the link check did not cover " + owner.getName() + "." + name, e);
        }
    }

    private static Method method(Class<?> owner, String name, Class<?>... parameters) {
        try {
            Method method = owner.getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }
}
