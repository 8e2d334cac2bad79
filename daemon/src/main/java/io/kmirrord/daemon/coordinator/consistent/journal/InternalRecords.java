// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of Kafka's transaction log and offsets log. Their classes are broker internals, so the daemon cannot use
 * them. A version that this release does not know is never interpreted: decoding fails with {@link UnreadableRecord},
 * as for a damaged record. Pure.
 */
public final class InternalRecords {
    public static final String TRANSACTIONS = "__transaction_state";
    public static final String OFFSETS = "__consumer_offsets";

    private static final int NEWEST_TRANSACTION_VALUE = 1;
    private static final int NEWEST_OFFSET_VALUE = 4;
    private static final int NEWEST_OFFSET_KEY = 1;

    /** The key versions above those of offsets, up to this one of Kafka 4.4, describe groups and their members. */
    private static final int NEWEST_GROUP_KEY = 23;

    private static final int PREPARE_COMMIT = 2;
    private static final int COMPLETE_COMMIT = 4;
    private static final int HIGHEST_STATUS = 7;
    private static final int CLIENT_VERSION_TAG = 2;

    private InternalRecords() {}

    enum Status {
        PREPARE_COMMIT,
        COMPLETE_COMMIT,
        OTHER
    }

    /** @param version the transaction version that the producer uses; 0 if the record does not specify it */
    record TransactionState(
            String id, Status status, long producerId, short epoch, int version, List<TopicPartition> partitions) {}

    record OffsetKey(String group, TopicPartition partition) {}

    /** @param offset -1 for a deletion */
    record OffsetValue(long offset, String metadata) {}

    static TransactionState transaction(int log, Record record) {
        return checked(new TopicPartition(TRANSACTIONS, log), record, () -> {
            Fields keys = new Fields(present(record.key(), "key"), false);
            known("key version", keys.in.readShort(), 0);
            String id = keys.string();
            if (!record.hasValue()) {
                return new TransactionState(id, Status.OTHER, -1, (short) -1, 0, List.of());
            }
            ByteBufferAccessor in = present(record.value(), "value");
            Fields fields = new Fields(in, known("value version", in.readShort(), NEWEST_TRANSACTION_VALUE) >= 1);
            long producerId = in.readLong();
            short epoch = in.readShort();
            in.readInt(); // timeout
            Status status = switch (known("transaction status", in.readByte(), HIGHEST_STATUS)) {
                case PREPARE_COMMIT -> Status.PREPARE_COMMIT;
                case COMPLETE_COMMIT -> Status.COMPLETE_COMMIT;
                default -> Status.OTHER;
            };
            List<TopicPartition> partitions = new ArrayList<>();
            for (int topics = fields.count(); topics > 0; topics--) {
                String topic = fields.string();
                for (int numbers = fields.count(); numbers > 0; numbers--) {
                    partitions.add(new TopicPartition(topic, known("partition", in.readInt(), Integer.MAX_VALUE)));
                }
                fields.taggedShort(-1);
            }
            in.readLong(); // last update
            in.readLong(); // start
            return new TransactionState(
                    id, status, producerId, epoch, fields.taggedShort(CLIENT_VERSION_TAG), partitions);
        });
    }

    /**
     * Returns the group and partition of an offset record; empty for the many other known kinds of record that a group coordinator writes.
     *
     * @param transactional only offsets are written in transactions, so any other kind is an unknown format of them
     */
    static Optional<OffsetKey> offsetKey(int log, Record record, boolean transactional) {
        return checked(new TopicPartition(OFFSETS, log), record, () -> {
            Fields keys = new Fields(present(record.key(), "key"), false);
            int kind = known("key version", keys.in.readShort(), transactional ? NEWEST_OFFSET_KEY : NEWEST_GROUP_KEY);
            return kind > NEWEST_OFFSET_KEY
                    ? Optional.empty()
                    : Optional.of(new OffsetKey(keys.string(), new TopicPartition(keys.string(), keys.in.readInt())));
        });
    }

    /** @param record one that has an {@link #offsetKey} */
    static OffsetValue offsetValue(int log, Record record) {
        return checked(new TopicPartition(OFFSETS, log), record, () -> {
            if (!record.hasValue()) {
                return new OffsetValue(-1, "");
            }
            ByteBufferAccessor in = present(record.value(), "value");
            int version = known("value version", in.readShort(), NEWEST_OFFSET_VALUE);
            long offset = in.readLong();
            if (version >= 3) {
                in.readInt(); // leader epoch
            }
            return new OffsetValue(Math.max(-1, offset), new Fields(in, version >= 4).string());
        });
    }

    /**
     * Returns whether the control batch that ends a transaction, in any topic, commits it. Kafka's own parser would read an unknown
     * version as the newest one that it knows.
     */
    public static boolean isCommit(TopicPartition partition, RecordBatch marker) {
        boolean commit = false;
        for (Record record : marker) {
            commit |= checked(partition, record, () -> {
                ByteBufferAccessor key = present(record.key(), "key");
                known("control record key version", key.readShort(), 0);
                int type = known("control record type", key.readShort(), ControlRecordType.COMMIT.type());
                known(
                        "control record value version",
                        present(record.value(), "value").readShort(),
                        0);
                return type == ControlRecordType.COMMIT.type();
            });
        }
        return commit;
    }

    private static ByteBufferAccessor present(@Nullable ByteBuffer bytes, String what) {
        if (bytes == null) {
            throw new IllegalArgumentException("it has no " + what);
        }
        return new ByteBufferAccessor(bytes.duplicate());
    }

    private static int known(String what, int number, int highest) {
        if (number < 0 || number > highest) {
            throw new IllegalArgumentException(
                    "it has " + what + " " + number + "; accepted: " + (highest == 0 ? "0" : "0 to " + highest));
        }
        return number;
    }

    private static <T> T checked(TopicPartition partition, Record record, Supplier<T> decoding) {
        try {
            return decoding.get();
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new UnreadableRecord(partition, record.offset(), e);
        }
    }

    /** The types whose encoding differs in Kafka's flexible versions. */
    private record Fields(ByteBufferAccessor in, boolean flexible) {
        /** Returns the length of an array; -1 for null. */
        int count() {
            return flexible ? in.readUnsignedVarint() - 1 : in.readInt();
        }

        String string() {
            byte[] text = bytes(flexible ? in.readUnsignedVarint() - 1 : in.readShort());
            known("a string of length", text.length, EntryRules.MOST_CHARS);
            return new String(text, StandardCharsets.UTF_8);
        }

        private byte[] bytes(int length) {
            if (length < 0 || length > in.remaining()) {
                throw new IllegalArgumentException(
                        "it has a field of " + length + " bytes; accepted: 0 to " + in.remaining());
            }
            return in.readArray(length);
        }

        /** Reads past the tagged fields, and returns the one with this tag; 0 if it is absent. */
        int taggedShort(int wanted) {
            int value = 0;
            for (int fields = flexible ? in.readUnsignedVarint() : 0; fields > 0; fields--) {
                int tag = in.readUnsignedVarint();
                byte[] bytes = bytes(in.readUnsignedVarint());
                value = tag == wanted ? ByteBuffer.wrap(bytes).getShort() : value;
            }
            return value;
        }
    }
}
