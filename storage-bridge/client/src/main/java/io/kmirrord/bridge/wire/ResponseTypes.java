// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import io.kmirrord.bridge.rpo.Exposure;
import io.kmirrord.bridge.truncation.Obstacle;
import java.util.List;

/**
 * The table of responses, numbers 64 to 127. Field formats: {@link FieldReader}, {@link ValueFields}, {@link DescriptionFields}. Stateless.
 *
 * <pre>
 * 64 REFUSED       int16 error, int64 value, text message
 * 65 HELLO         int32 version, text bridge version, text broker version, text cluster id, int32 node id, roles,
 *                  nullable text adapter, list of text link problems, bool fence wanted, bool fence installed
 * 66 WATCH_UPDATE  bool snapshot, int64 metadata offset, int32 controller epoch,
 *                  list of (partition, text topic, bool leader, int32 leader epoch, int32 partition count),
 *                  list of partition removed
 * 67 DESCRIPTION   int64 view offset, map of uuid to fence, list of partition descriptions
 * 68 BEGUN         int64 token, int64 log start, int64 log end, int64 high watermark, int32 last epoch
 * 69 APPENDED      int64 log end, int64 high watermark, int64 last stable offset
 * 70 CUT           int64 log end, int32 highest epoch cut
 * 71 AWAITED       int64 log end, int64 high watermark
 * 72 EPOCH_END     int32 epoch, int64 end offset
 * 73 RECORDS       int64 high watermark, int64 log end, payload records
 * 74 LOG_START     int64 log start
 * 75 ABORTED       list of open transactions, int64 log end
 * 76 MARKED        int64 offset, int64 log end
 * 77 WRITTEN       int64 metadata offset
 * 78 FENCE_ADVANCED        int64 metadata offset, int32 stop epoch
 * 79 CONTROLLERS_CHECKED   map of int32 node id to text problem
 * 80 PRODUCE_TIMES         int64 requests, int64 sum of their squared ms
 * 81 HOLDS                 int64 view offset, map of uuid to hold, and lists of text: transactions, completing,
 *                          unsettled, client listeners
 * 82 CLEANER_LIMITS        list of int64 offset
 * 83 MOVE                  list of text client
 * 84 RPO_LIMITS            int64 view offset, int64 highest attempt, list of (uuid topic id, text name, text limit,
 *                          int64 age ms, int64 waiting ms)
 * 85 STOP_FACTS            int64 log start, int64 log end, bool state log, bool replicated, bool control at LMO, marks
 * 86 MARKS                 int64 first, int64 last
 * </pre>
 */
final class ResponseTypes {
    private ResponseTypes() {}

    static final List<MessageType<? extends Response>> ALL = List.of(
            new MessageType<>(
                    64,
                    "REFUSED",
                    Response.Refused.class,
                    (out, m) -> {
                        out.int16(m.code().number());
                        out.int64(m.value());
                        out.text(m.message());
                    },
                    in -> new Response.Refused(ErrorCode.of(in.int16("error")), in.int64("value"), in.text("message"))),
            new MessageType<>(65, "HELLO", Response.Hello.class, ResponseTypes::writeHello, ResponseTypes::readHello),
            new MessageType<>(
                    66,
                    "WATCH_UPDATE",
                    Response.WatchUpdate.class,
                    (out, m) -> {
                        out.bool(m.snapshot());
                        out.int64(m.metadataOffset());
                        out.int32(m.controllerEpoch());
                        out.list(m.changed(), DescriptionFields::localReplica);
                        out.list(m.removed(), ValueFields::partition);
                    },
                    in -> new Response.WatchUpdate(
                            in.bool("snapshot"),
                            in.int64("metadata offset"),
                            in.int32("controller epoch"),
                            in.list("changed", DescriptionFields::localReplica),
                            in.list("removed", ValueFields::partition))),
            new MessageType<>(
                    67,
                    "DESCRIPTION",
                    Response.Description.class,
                    (out, m) -> {
                        out.int64(m.viewOffset());
                        out.map(m.fences(), FieldWriter::uuid, ValueFields::fence);
                        out.list(m.partitions(), DescriptionFields::partition);
                    },
                    in -> new Response.Description(
                            in.int64("view offset"),
                            in.map("fences", r -> r.uuid("topic id"), ValueFields::fence),
                            in.list("partitions", DescriptionFields::partition))),
            new MessageType<>(
                    92,
                    "FRAME_LIMIT",
                    Response.FrameLimit.class,
                    (out, m) -> out.int32(m.bytes()),
                    in -> new Response.FrameLimit(in.int32("bytes"))),
            new MessageType<>(
                    68,
                    "BEGUN",
                    Response.Begun.class,
                    (out, m) -> {
                        out.int64(m.token());
                        out.int64(m.logStartOffset());
                        out.int64(m.logEndOffset());
                        out.int64(m.highWatermark());
                        out.int32(m.lastEpoch());
                    },
                    in -> new Response.Begun(
                            in.int64("token"),
                            in.int64("log start"),
                            logEnd(in),
                            in.int64("high watermark"),
                            in.int32("last epoch"))),
            new MessageType<>(
                    69,
                    "APPENDED",
                    Response.Appended.class,
                    (out, m) -> {
                        out.int64(m.logEndOffset());
                        out.int64(m.highWatermark());
                        out.int64(m.lastStableOffset());
                    },
                    in -> new Response.Appended(
                            logEnd(in), in.int64("high watermark"), in.int64("last stable offset"))),
            new MessageType<>(
                    70,
                    "CUT",
                    Response.Cut.class,
                    (out, m) -> {
                        out.int64(m.logEndOffset());
                        out.int32(m.highestEpochCut());
                    },
                    in -> new Response.Cut(logEnd(in), in.int32("highest epoch cut"))),
            new MessageType<>(
                    71,
                    "AWAITED",
                    Response.Awaited.class,
                    (out, m) -> {
                        out.int64(m.logEndOffset());
                        out.int64(m.highWatermark());
                    },
                    in -> new Response.Awaited(logEnd(in), in.int64("high watermark"))),
            new MessageType<>(
                    72,
                    "EPOCH_END",
                    Response.EpochEnd.class,
                    (out, m) -> {
                        out.int32(m.epoch());
                        out.int64(m.endOffset());
                    },
                    in -> new Response.EpochEnd(in.int32("epoch"), in.int64("end offset"))),
            new MessageType<>(
                    73,
                    "RECORDS",
                    Response.Records.class,
                    (out, m) -> {
                        out.int64(m.highWatermark());
                        out.int64(m.logEndOffset());
                        out.payload(m.records());
                    },
                    in -> new Response.Records(in.int64("high watermark"), logEnd(in), in.payload("records"))),
            new MessageType<>(
                    74,
                    "LOG_START",
                    Response.LogStart.class,
                    (out, m) -> out.int64(m.logStartOffset()),
                    in -> new Response.LogStart(in.int64("log start"))),
            new MessageType<>(
                    75,
                    "ABORTED",
                    Response.Aborted.class,
                    (out, m) -> {
                        out.list(m.transactions(), DescriptionFields::transaction);
                        out.int64(m.logEndOffset());
                    },
                    in -> new Response.Aborted(in.list("transactions", DescriptionFields::transaction), logEnd(in))),
            new MessageType<>(
                    76,
                    "MARKED",
                    Response.Marked.class,
                    (out, m) -> {
                        out.int64(m.offset());
                        out.int64(m.logEndOffset());
                    },
                    in -> new Response.Marked(in.int64("offset"), logEnd(in))),
            new MessageType<>(
                    77,
                    "WRITTEN",
                    Response.Written.class,
                    (out, m) -> out.int64(m.metadataOffset()),
                    in -> new Response.Written(in.int64("metadata offset"))),
            new MessageType<>(
                    78,
                    "FENCE_ADVANCED",
                    Response.FenceAdvanced.class,
                    (out, m) -> {
                        out.int64(m.metadataOffset());
                        out.int32(m.stopEpoch());
                    },
                    in -> new Response.FenceAdvanced(in.int64("metadata offset"), in.int32("stop epoch"))),
            new MessageType<>(
                    79,
                    "CONTROLLERS_CHECKED",
                    Response.ControllersChecked.class,
                    (out, m) -> out.map(m.problems(), FieldWriter::int32, FieldWriter::text),
                    in -> new Response.ControllersChecked(
                            in.map("problems", r -> r.int32("node id"), r -> r.text("problem")))),
            new MessageType<>(
                    80,
                    "PRODUCE_TIMES",
                    Response.ProduceTimes.class,
                    (out, m) -> {
                        out.int64(m.requests());
                        out.int64(m.squaredMs());
                    },
                    in -> new Response.ProduceTimes(in.int64("requests"), in.int64("squared ms"))),
            new MessageType<>(
                    81,
                    "HOLDS",
                    Response.Holds.class,
                    (out, m) -> {
                        out.int64(m.viewOffset());
                        out.map(m.holds(), FieldWriter::uuid, ValueFields::hold);
                        out.list(m.transactions(), FieldWriter::text);
                        out.list(m.completing(), FieldWriter::text);
                        out.list(m.unsettled(), FieldWriter::text);
                        out.list(m.clientListeners(), FieldWriter::text);
                    },
                    in -> new Response.Holds(
                            in.int64("view offset"),
                            in.map("holds", r -> r.uuid("topic id"), ValueFields::hold),
                            in.list("transactions", r -> r.text("transactional id")),
                            in.list("completing", r -> r.text("transactional id")),
                            in.list("unsettled", r -> r.text("partition")),
                            in.list("client listeners", r -> r.text("listener")))),
            new MessageType<>(
                    82,
                    "CLEANER_LIMITS",
                    Response.CleanerLimits.class,
                    (out, m) -> out.list(m.offsets(), FieldWriter::int64),
                    in -> new Response.CleanerLimits(in.list("offsets", r -> r.int64("offset")))),
            new MessageType<>(
                    83,
                    "MOVE",
                    Response.Move.class,
                    (out, m) -> out.list(m.clients(), FieldWriter::text),
                    in -> new Response.Move(in.list("clients", r -> r.text("client")))),
            new MessageType<>(
                    99,
                    "ALLOWED_TOPICS",
                    Response.AllowedTopics.class,
                    (out, m) -> out.list(m.patterns(), FieldWriter::text),
                    in -> new Response.AllowedTopics(in.list("patterns", r -> r.text("pattern")))),
            new MessageType<>(
                    91,
                    "BRIDGE_STATE",
                    Response.BridgeState.class,
                    (out, m) -> {
                        out.list(m.hooks(), (w, hook) -> {
                            w.text(hook.hook());
                            w.int64(hook.failures());
                            w.int64(hook.ageMs());
                        });
                        out.list(m.unavailable(), FieldWriter::text);
                        out.list(m.logDirs(), (w, dir) -> {
                            w.text(dir.path());
                            w.int64(dir.freeBytes());
                            w.int64(dir.floorBytes());
                            w.bool(dir.low());
                        });
                    },
                    in -> new Response.BridgeState(
                            in.list(
                                    "hooks",
                                    r -> new Response.HookCount(r.text("hook"), r.int64("failures"), r.int64("ageMs"))),
                            in.list("unavailable", r -> r.text("feature")),
                            in.list(
                                    "logDirs",
                                    r -> new Response.LogDir(
                                            r.text("path"),
                                            r.int64("freeBytes"),
                                            r.int64("floorBytes"),
                                            r.bool("low"))))),
            new MessageType<>(
                    84,
                    "RPO_LIMITS",
                    Response.RpoLimits.class,
                    (out, m) -> {
                        out.int64(m.viewOffset());
                        out.int64(m.highestAttempt());
                        out.list(m.topics(), ResponseTypes::writeLimited);
                    },
                    in -> new Response.RpoLimits(
                            in.int64("view offset"),
                            in.int64("highest attempt"),
                            in.list("topics", ResponseTypes::readLimited))),
            new MessageType<>(
                    85,
                    "STOP_FACTS",
                    Response.StopFacts.class,
                    (out, m) -> {
                        out.int64(m.logStartOffset());
                        out.int64(m.logEndOffset());
                        out.bool(m.stateLog());
                        out.bool(m.replicated());
                        out.bool(m.controlAtLmo());
                        writeMarks(out, m.marks());
                    },
                    in -> new Response.StopFacts(
                            in.int64("log start offset"),
                            logEnd(in),
                            in.bool("state log"),
                            in.bool("replicated"),
                            in.bool("control at LMO"),
                            readMarks(in))),
            new MessageType<>(
                    90,
                    "OBSTACLES",
                    Response.Obstacles.class,
                    (out, m) -> out.list(m.obstacles(), (w, one) -> w.text(one.toText())),
                    in -> new Response.Obstacles(in.list("obstacles", r -> Obstacle.parse(r.text("obstacle"))))),
            new MessageType<>(86, "MARKS", Response.Marks.class, ResponseTypes::writeMarks, ResponseTypes::readMarks));

    private static void writeMarks(FieldWriter out, Response.Marks m) {
        out.int64(m.first());
        out.int64(m.last());
    }

    private static Response.Marks readMarks(FieldReader in) throws BridgeException {
        return new Response.Marks(in.int64("first mark"), in.int64("last mark"));
    }

    private static void writeLimited(FieldWriter out, Response.LimitedTopic m) {
        out.uuid(m.topicId());
        out.text(m.name());
        out.text(m.limit());
        out.int64(m.exposure().ageMs());
        out.int64(m.exposure().waitingMs());
    }

    private static Response.LimitedTopic readLimited(FieldReader in) throws BridgeException {
        return new Response.LimitedTopic(
                in.uuid("topic id"),
                in.text("name"),
                in.text("limit"),
                new Exposure(in.int64("age ms"), in.int64("waiting ms")));
    }

    private static void writeHello(FieldWriter out, Response.Hello m) {
        out.int32(m.version());
        out.text(m.bridgeVersion());
        out.text(m.brokerVersion());
        out.text(m.clusterId());
        out.int32(m.nodeId());
        ValueFields.roles(out, m.roles());
        out.nullableText(m.adapter());
        out.list(m.linkProblems(), FieldWriter::text);
        out.bool(m.fenceWanted());
        out.bool(m.fenceInstalled());
    }

    private static Response.Hello readHello(FieldReader in) throws BridgeException {
        return new Response.Hello(
                in.int32("version"),
                in.text("bridge version"),
                in.text("broker version"),
                in.text("cluster id"),
                in.int32("node id"),
                ValueFields.roles(in),
                in.nullableText("adapter"),
                in.list("link problems", r -> r.text("link problem")),
                in.bool("fence wanted"),
                in.bool("fence installed"));
    }

    private static long logEnd(FieldReader in) throws BridgeException {
        return in.int64("log end");
    }
}
