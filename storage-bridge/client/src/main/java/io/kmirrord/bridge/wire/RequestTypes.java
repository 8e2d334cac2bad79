// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import io.kmirrord.bridge.truncation.Truncation;
import java.util.List;
import java.util.UUID;

/**
 * The table of requests, numbers 1 to 63: fields in the order of the record's components, except for payloads, which come last. Field
 * formats: {@link FieldReader}, {@link ValueFields}. Stateless.
 *
 * <pre>
 *  1 HELLO                 int32 min version, int32 max version, text client
 *  2 WATCH                 -
 *  3 DESCRIBE              list of partition
 *  4 BEGIN                 mirror, partition, int32 leader epoch, int32 source leader epoch
 *  5 APPEND                mirror, partition, int64 token, int64 expected end offset, payload records
 *  6 TRUNCATE              mirror, partition, int32 leader epoch, int64 offset,
 *                          int64 expected end offset, int32 next epoch
 *  7 RESTART_AT            mirror, partition, int32 leader epoch, int64 offset,
 *                          int64 expected end offset, int32 timeout ms
 *  8 AWAIT                 partition, int32 leader epoch, int64 min high watermark, int32 timeout ms
 *  9 END_OFFSET_FOR_EPOCH  partition, int32 epoch
 * 10 READ                  partition, int64 offset, int32 max bytes
 * 11 SET_LOG_START         mirror, partition, int32 leader epoch, int64 offset
 * 12 ABORT_OPEN            mirror, partition, int32 leader epoch
 * 13 RESET_MARK            mirror, partition, int32 leader epoch; since version 2: bool with max timestamp
 * 14 PUT_FENCE             uuid topic id, fence
 * 15 CREATE_TOPIC          uuid topic id, text name, int32 partitions, int16 replication factor,
 *                          int32 first leader epoch, map of text to text configs, fence
 * 16 ENSURE_EPOCH          mirror, uuid topic id, map of int32 partition to int32 min epoch
 * 17 RESERVE_PRODUCER_IDS  int64 next producer id
 * 18 MOVE_FENCE            uuid topic id, fence, int32 partitions
 * 19 ADVANCE_FENCE         mirror, uuid topic id, phase, list of int32 partition, bool decide stop
 * 20 CHECK_CONTROLLERS     list of int32 node id
 * 21 PRODUCE_TIMES         -
 * 22 PUT_HOLD              list of uuid topic id, hold, list of text moved, bool force
 * 23 DESCRIBE_HOLDS        list of uuid topic id
 * 24 END_OPEN              mirror, partition, int32 leader epoch, list of int64 committed producer id
 * 25 LIMIT_CLEANER         mirror, uuid topic id, map of int32 partition to int64 offset
 * 26 RELEASE_CLEANER       mirror, uuid topic id
 * 27 DESCRIBE_CLEANER_LIMITS  list of partition
 * 28 VALIDATE_TOPIC        as CREATE_TOPIC
 * 29 DESCRIBE_MOVE         -
 * 30 PUT_RPO_LIMIT         text limit, list of uuid topic id
 * 31 DESCRIBE_RPO_LIMITS   -
 * 32 DESCRIBE_STOP         partition, int32 leader epoch, int64 LMO
 * 33 MARK_GAP              ref, partition, int32 leader epoch, int64 gap; since version 2: bool with max timestamp
 * 36 PUT_RPO_TIMES         int64 wall ms, list of (uuid topic id, int64 attempt, int64 age ms, map of int32 partition to int32 epoch)
 * </pre>
 */
final class RequestTypes {
    private RequestTypes() {}

    static final List<MessageType<? extends Request>> ALL = List.of(
            new MessageType<>(
                    1,
                    "HELLO",
                    Request.Hello.class,
                    (out, m) -> {
                        out.int32(m.minVersion());
                        out.int32(m.maxVersion());
                        out.text(m.client());
                    },
                    in -> new Request.Hello(in.int32("min version"), in.int32("max version"), in.text("client"))),
            new MessageType<>(2, "WATCH", Request.Watch.class, (out, m) -> {}, in -> new Request.Watch()),
            new MessageType<>(
                    3,
                    "DESCRIBE",
                    Request.Describe.class,
                    (out, m) -> out.list(m.partitions(), ValueFields::partition),
                    in -> new Request.Describe(in.list("partitions", ValueFields::partition))),
            new MessageType<>(
                    46,
                    "DESCRIBE_LIGHT",
                    Request.DescribeLight.class,
                    (out, m) -> out.list(m.partitions(), ValueFields::partition),
                    in -> new Request.DescribeLight(in.list("partitions", ValueFields::partition))),
            new MessageType<>(
                    4,
                    "BEGIN",
                    Request.Begin.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.int32(m.sourceLeaderEpoch());
                    },
                    in -> new Request.Begin(
                            ValueFields.ref(in), ValueFields.partition(in), epoch(in), in.int32("source epoch"))),
            new MessageType<>(
                    5,
                    "APPEND",
                    Request.Append.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        ValueFields.partition(out, m.partition());
                        out.int64(m.token());
                        out.int64(m.expectedEndOffset());
                        out.payload(m.records());
                    },
                    in -> new Request.Append(
                            ValueFields.ref(in),
                            ValueFields.partition(in),
                            in.int64("token"),
                            in.int64("expected end offset"),
                            in.payload("records"))),
            new MessageType<>(
                    6,
                    "TRUNCATE",
                    Request.Truncate.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.int64(m.offset());
                        out.int64(m.expectedEndOffset());
                        out.int32(m.nextEpoch());
                    },
                    in -> new Request.Truncate(
                            ValueFields.ref(in),
                            ValueFields.partition(in),
                            epoch(in),
                            in.int64("offset"),
                            in.int64("expected end offset"),
                            in.int32("next epoch"))),
            new MessageType<>(
                    7,
                    "RESTART_AT",
                    Request.RestartAt.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.int64(m.offset());
                        out.int64(m.expectedEndOffset());
                        out.int32(m.timeoutMs());
                    },
                    in -> new Request.RestartAt(
                            ValueFields.ref(in),
                            ValueFields.partition(in),
                            epoch(in),
                            in.int64("offset"),
                            in.int64("expected end offset"),
                            in.int32("timeout"))),
            new MessageType<>(
                    8,
                    "AWAIT",
                    Request.Await.class,
                    (out, m) -> {
                        ValueFields.partition(out, m.partition());
                        out.int32(m.leaderEpoch());
                        out.int64(m.minHighWatermark());
                        out.int32(m.timeoutMs());
                    },
                    in -> new Request.Await(
                            ValueFields.partition(in), epoch(in), in.int64("min high watermark"), in.int32("timeout"))),
            new MessageType<>(
                    9,
                    "END_OFFSET_FOR_EPOCH",
                    Request.EndOffsetForEpoch.class,
                    (out, m) -> {
                        ValueFields.partition(out, m.partition());
                        out.int32(m.epoch());
                    },
                    in -> new Request.EndOffsetForEpoch(ValueFields.partition(in), in.int32("epoch"))),
            new MessageType<>(
                    10,
                    "READ",
                    Request.Read.class,
                    (out, m) -> {
                        ValueFields.partition(out, m.partition());
                        out.int64(m.offset());
                        out.int32(m.maxBytes());
                    },
                    in -> new Request.Read(ValueFields.partition(in), in.int64("offset"), in.int32("max bytes"))),
            new MessageType<>(
                    11,
                    "SET_LOG_START",
                    Request.SetLogStart.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.int64(m.offset());
                    },
                    in -> new Request.SetLogStart(
                            ValueFields.ref(in), ValueFields.partition(in), epoch(in), in.int64("offset"))),
            new MessageType<>(
                    12,
                    "ABORT_OPEN",
                    Request.AbortOpen.class,
                    (out, m) -> target(out, m.ref(), m.partition(), m.leaderEpoch()),
                    in -> new Request.AbortOpen(ValueFields.ref(in), ValueFields.partition(in), epoch(in))),
            new MessageType<>(
                    13,
                    "RESET_MARK",
                    Request.ResetMark.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        withMaxTimestamp(out, m.withMaxTimestamp());
                    },
                    in -> new Request.ResetMark(
                            ValueFields.ref(in), ValueFields.partition(in), epoch(in), withMaxTimestamp(in))),
            new MessageType<>(
                    14,
                    "PUT_FENCE",
                    Request.PutFence.class,
                    (out, m) -> {
                        out.uuid(m.topicId());
                        ValueFields.fence(out, m.fence());
                    },
                    in -> new Request.PutFence(in.uuid("topic id"), ValueFields.fence(in))),
            new MessageType<>(
                    15,
                    "CREATE_TOPIC",
                    Request.CreateTopic.class,
                    RequestTypes::writeCreation,
                    RequestTypes::readCreation),
            new MessageType<>(
                    16,
                    "ENSURE_EPOCH",
                    Request.EnsureEpoch.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        out.uuid(m.topicId());
                        out.map(m.minEpochs(), FieldWriter::int32, FieldWriter::int32);
                    },
                    in -> new Request.EnsureEpoch(
                            ValueFields.ref(in),
                            in.uuid("topic id"),
                            in.map("min epochs", r -> r.int32("partition"), r -> r.int32("epoch")))),
            new MessageType<>(
                    17,
                    "RESERVE_PRODUCER_IDS",
                    Request.ReserveProducerIds.class,
                    (out, m) -> out.int64(m.nextProducerId()),
                    in -> new Request.ReserveProducerIds(in.int64("next producer id"))),
            // 18 was MOVE_FENCE, and must not be reused.
            new MessageType<>(
                    19,
                    "ADVANCE_FENCE",
                    Request.AdvanceFence.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        out.uuid(m.topicId());
                        ValueFields.phase(out, m.phase());
                        out.list(m.partitions(), FieldWriter::int32);
                        out.bool(m.decideStop());
                    },
                    in -> new Request.AdvanceFence(
                            ValueFields.ref(in),
                            in.uuid("topic id"),
                            ValueFields.phase(in),
                            in.list("partitions", r -> r.int32("partition")),
                            in.bool("decide stop"))),
            new MessageType<>(
                    20,
                    "CHECK_CONTROLLERS",
                    Request.CheckControllers.class,
                    (out, m) -> out.list(m.nodeIds(), FieldWriter::int32),
                    in -> new Request.CheckControllers(in.list("node ids", r -> r.int32("node id")))),
            new MessageType<>(
                    21, "PRODUCE_TIMES", Request.ProduceTimes.class, (out, m) -> {}, in -> new Request.ProduceTimes()),
            new MessageType<>(
                    22,
                    "PUT_HOLD",
                    Request.PutHold.class,
                    (out, m) -> {
                        out.list(m.topicIds(), FieldWriter::uuid);
                        ValueFields.hold(out, m.hold());
                        out.list(m.moved(), FieldWriter::text);
                        out.bool(m.force());
                    },
                    in -> new Request.PutHold(
                            topicIds(in),
                            ValueFields.hold(in),
                            in.list("moved", r -> r.text("client")),
                            in.bool("force"))),
            new MessageType<>(
                    23,
                    "DESCRIBE_HOLDS",
                    Request.DescribeHolds.class,
                    (out, m) -> out.list(m.topicIds(), FieldWriter::uuid),
                    in -> new Request.DescribeHolds(topicIds(in))),
            new MessageType<>(
                    24,
                    "END_OPEN",
                    Request.EndOpen.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.list(m.committedProducerIds(), FieldWriter::int64);
                    },
                    in -> new Request.EndOpen(
                            ValueFields.ref(in),
                            ValueFields.partition(in),
                            epoch(in),
                            in.list("committed producer ids", r -> r.int64("producer id")))),
            new MessageType<>(
                    25,
                    "LIMIT_CLEANER",
                    Request.LimitCleaner.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        out.uuid(m.topicId());
                        out.map(m.offsets(), FieldWriter::int32, FieldWriter::int64);
                    },
                    in -> new Request.LimitCleaner(
                            ValueFields.ref(in),
                            in.uuid("topic id"),
                            in.map("offsets", r -> r.int32("partition"), r -> r.int64("offset")))),
            new MessageType<>(
                    26,
                    "RELEASE_CLEANER",
                    Request.ReleaseCleaner.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        out.uuid(m.topicId());
                    },
                    in -> new Request.ReleaseCleaner(ValueFields.ref(in), in.uuid("topic id"))),
            new MessageType<>(
                    47,
                    "HOLD_COMPACTION",
                    Request.HoldCompaction.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        out.uuid(m.topicId());
                        out.int32(m.minutes());
                        out.bool(m.place());
                    },
                    in -> new Request.HoldCompaction(
                            ValueFields.ref(in), in.uuid("topic id"), in.int32("minutes"), in.bool("place"))),
            new MessageType<>(
                    27,
                    "DESCRIBE_CLEANER_LIMITS",
                    Request.DescribeCleanerLimits.class,
                    (out, m) -> out.list(m.partitions(), ValueFields::partition),
                    in -> new Request.DescribeCleanerLimits(in.list("partitions", ValueFields::partition))),
            new MessageType<>(
                    28,
                    "VALIDATE_TOPIC",
                    Request.ValidateTopic.class,
                    (out, m) -> writeCreation(out, m.creation()),
                    in -> new Request.ValidateTopic(readCreation(in))),
            new MessageType<>(
                    29, "DESCRIBE_MOVE", Request.DescribeMove.class, (out, m) -> {}, in -> new Request.DescribeMove()),
            new MessageType<>(
                    42,
                    "DESCRIBE_BRIDGE",
                    Request.DescribeBridge.class,
                    (out, m) -> {},
                    in -> new Request.DescribeBridge()),
            new MessageType<>(
                    55,
                    "DESCRIBE_ALLOWED_TOPICS",
                    Request.DescribeAllowedTopics.class,
                    (out, m) -> {},
                    in -> new Request.DescribeAllowedTopics()),
            new MessageType<>(
                    48,
                    "DESCRIBE_FRAME_LIMIT",
                    Request.DescribeFrameLimit.class,
                    (out, m) -> {},
                    in -> new Request.DescribeFrameLimit()),
            new MessageType<>(
                    30,
                    "PUT_RPO_LIMIT",
                    Request.PutRpoLimit.class,
                    (out, m) -> {
                        out.text(m.limit());
                        out.list(m.topicIds(), FieldWriter::uuid);
                    },
                    in -> new Request.PutRpoLimit(in.text("limit"), topicIds(in))),
            new MessageType<>(
                    31,
                    "DESCRIBE_RPO_LIMITS",
                    Request.DescribeRpoLimits.class,
                    (out, m) -> {},
                    in -> new Request.DescribeRpoLimits()),
            new MessageType<>(
                    36,
                    "PUT_RPO_TIMES",
                    Request.PutRpoTimes.class,
                    (out, m) -> {
                        out.int64(m.wallMs());
                        out.list(m.topics(), RequestTypes::writeConfirmed);
                    },
                    in -> new Request.PutRpoTimes(in.int64("wall ms"), in.list("topics", RequestTypes::readConfirmed))),
            new MessageType<>(
                    40,
                    "CHECK_TRUNCATIONS",
                    Request.CheckTruncations.class,
                    (out, m) -> out.list(m.truncations(), RequestTypes::writeTruncation),
                    in -> new Request.CheckTruncations(in.list("truncations", RequestTypes::readTruncation))),
            new MessageType<>(
                    41,
                    "DISTRUST_REPLICAS",
                    Request.DistrustReplicas.class,
                    (out, m) -> {
                        ValueFields.ref(out, m.ref());
                        writeTruncation(out, m.truncation());
                        out.int32(m.leaderEpoch());
                        out.list(m.replicas(), FieldWriter::int32);
                        out.bool(m.raise());
                    },
                    in -> new Request.DistrustReplicas(
                            ValueFields.ref(in),
                            readTruncation(in),
                            epoch(in),
                            in.list("replicas", r -> r.int32("replica")),
                            in.bool("raise"))),
            new MessageType<>(
                    32,
                    "DESCRIBE_STOP",
                    Request.DescribeStop.class,
                    (out, m) -> {
                        ValueFields.partition(out, m.partition());
                        out.int32(m.leaderEpoch());
                        out.int64(m.lmo());
                    },
                    in -> new Request.DescribeStop(ValueFields.partition(in), epoch(in), in.int64("LMO"))),
            new MessageType<>(
                    33,
                    "MARK_GAP",
                    Request.MarkGap.class,
                    (out, m) -> {
                        target(out, m.ref(), m.partition(), m.leaderEpoch());
                        out.int64(m.gap());
                        withMaxTimestamp(out, m.withMaxTimestamp());
                    },
                    in -> new Request.MarkGap(
                            ValueFields.ref(in),
                            ValueFields.partition(in),
                            epoch(in),
                            in.int64("gap"),
                            withMaxTimestamp(in))));

    private static void withMaxTimestamp(FieldWriter out, boolean value) {
        if (out.version() >= 2) {
            out.bool(value);
        }
    }

    private static boolean withMaxTimestamp(FieldReader in) throws BridgeException {
        return in.version() < 2 || in.bool("with max timestamp");
    }

    private static void writeCreation(FieldWriter out, Request.CreateTopic m) {
        out.uuid(m.topicId());
        out.text(m.name());
        out.int32(m.partitions());
        out.int16(m.replicationFactor());
        out.int32(m.firstLeaderEpoch());
        out.map(m.configs(), FieldWriter::text, FieldWriter::text);
        ValueFields.fence(out, m.fence());
    }

    private static Request.CreateTopic readCreation(FieldReader in) throws BridgeException {
        return new Request.CreateTopic(
                in.uuid("topic id"),
                in.text("name"),
                in.int32("partitions"),
                in.int16("replication factor"),
                in.int32("first leader epoch"),
                in.map("configs", r -> r.text("key"), r -> r.text("value")),
                ValueFields.fence(in));
    }

    private static void writeConfirmed(FieldWriter out, Request.ConfirmedTopic m) {
        out.uuid(m.topicId());
        out.int64(m.attempt());
        out.int64(m.ageMs());
        out.map(m.leaderEpochs(), FieldWriter::int32, FieldWriter::int32);
    }

    private static Request.ConfirmedTopic readConfirmed(FieldReader in) throws BridgeException {
        return new Request.ConfirmedTopic(
                in.uuid("topic id"),
                in.int64("attempt"),
                in.int64("age ms"),
                in.map("leader epochs", r -> r.int32("partition"), RequestTypes::epoch));
    }

    private static void writeTruncation(FieldWriter out, Truncation m) {
        ValueFields.partition(out, TopicIdPartition.of(m));
        out.int64(m.offset());
    }

    private static Truncation readTruncation(FieldReader in) throws BridgeException {
        return ValueFields.partition(in).truncatedTo(in.int64("offset"));
    }

    private static List<UUID> topicIds(FieldReader in) throws BridgeException {
        return in.list("topic ids", r -> r.uuid("topic id"));
    }

    private static void target(FieldWriter out, MirrorRef ref, TopicIdPartition partition, int leaderEpoch) {
        ValueFields.ref(out, ref);
        ValueFields.partition(out, partition);
        out.int32(leaderEpoch);
    }

    private static int epoch(FieldReader in) throws BridgeException {
        return in.int32("leader epoch");
    }
}
