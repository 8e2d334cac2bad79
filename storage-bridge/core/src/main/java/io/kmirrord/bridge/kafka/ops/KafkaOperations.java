// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.TieredMirrors;
import io.kmirrord.bridge.kafka.rpo.RpoLeaders;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.server.BridgeOperations;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;

/** All operations except HELLO, on a broker or controller on which all required members were found. Thread-safe. */
public final class KafkaOperations implements BridgeOperations {
    private final BrokerNode node;
    private final OperationSettings settings;
    private final Replicas replicas;
    private final WatchHub watches;
    private final ControllerLinks controllers;
    private volatile @Nullable TruncationChecks truncationChecks;
    private volatile @Nullable Map<Class<? extends Request>, Handler<Request>> handlers;
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile @Nullable AppendOps appendOps;

    private interface Handler<R extends Request> {
        Response handle(R request) throws BridgeException;
    }

    /** Creates the operations of a node, which need not be fully constructed yet. */
    public KafkaOperations(BrokerNode node, OperationSettings settings) {
        this.node = node;
        this.settings = settings;
        node.limitMoves(settings.moves());
        node.disks().floor(settings::floorOf);
        this.replicas = new Replicas(node, settings.topics());
        this.watches = new WatchHub(node, replicas);
        node.addImageListener((delta, next) -> image = next);
        node.addImageListener(new ReplicaKeeper(node, new Pacer(settings.metadataRecordsPerSecond())));
        node.addImageListener(new MetadataCleanup(node, settings));
        node.addImageListener(new SnapshotKeeper(node));
        node.addImageListener(new OpenedLogs(node));
        this.controllers = new ControllerLinks(node);
        node.addImageListener(new RpoTimeKeeper(node, controllers));
        node.serveTruncationQueries(queries -> {
            build();
            return Objects.requireNonNull(truncationChecks).check(queries);
        });
    }

    /** Looks up the broker's members on the first request, because its classes might not be woven before then. */
    private synchronized Map<Class<? extends Request>, Handler<Request>> build() {
        Map<Class<? extends Request>, Handler<Request>> present = handlers;
        if (present != null) {
            return present;
        }
        Map<Class<? extends Request>, Handler<Request>> map = new HashMap<>();
        CleanerGuard cleaner = new CleanerGuard(node);
        DiskGuard disks = new DiskGuard(node, () -> image);
        node.addImageListener(disks);
        AppendOps appends =
                new AppendOps(node, replicas, disks, new UploadBacklog(settings), new SecureRandom().nextLong());
        AbsentReplicas absent = new AbsentReplicas(controllers);
        TruncationChecks checks = new TruncationChecks(node, () -> image, new ReplicaCheck(node, replicas, cleaner));
        truncationChecks = checks;
        AwaitOp await = new AwaitOp(replicas, absent);
        TierGuard tiers = new TierGuard(node);
        CutOps cuts = new CutOps(replicas, cleaner, tiers, node.recoveryPoints(), absent, checks);
        RestartOp restarts = new RestartOp(replicas, await, tiers, absent);
        StopOps stops = new StopOps(replicas);
        ReadOps reads = new ReadOps(node, replicas, cleaner);
        on(map, Request.Describe.class, request -> reads.describe(request.partitions(), false));
        on(map, Request.DescribeLight.class, request -> reads.describe(request.partitions(), true));
        on(map, Request.Begin.class, appends::begin);
        on(map, Request.Append.class, request -> appends.append(request, Runnable::run));
        on(map, Request.Truncate.class, cuts::truncate);
        on(map, Request.CheckTruncations.class, checks::check);
        on(map, Request.RestartAt.class, restarts::restartAt);
        on(map, Request.Await.class, await::await);
        on(map, Request.EndOffsetForEpoch.class, reads::endOffsetForEpoch);
        on(map, Request.Read.class, reads::read);
        on(map, Request.DescribeCleanerLimits.class, reads::cleanerLimits);
        on(map, Request.SetLogStart.class, stops::setLogStart);
        on(map, Request.AbortOpen.class, stops::abortOpen);
        on(map, Request.EndOpen.class, stops::endOpen);
        on(map, Request.ResetMark.class, stops::resetMark);
        on(map, Request.MarkGap.class, stops::markGap);
        on(map, Request.DescribeStop.class, new DescribeStopOp(node, replicas)::describe);
        on(map, Request.DescribeHolds.class, new DescribeHoldsOp(node)::describe);
        on(
                map,
                Request.DescribeMove.class,
                request -> new Response.Move(List.copyOf(node.fences().movedClients())));
        on(map, Request.DescribeRpoLimits.class, request -> {
            long viewOffset = node.fences().viewOffset();
            return new RpoLeaders(node.fences().rpo(), node.fences().topics(), node.replicaManager())
                    .describe(viewOffset);
        });
        on(
                map,
                Request.DescribeAllowedTopics.class,
                request -> new Response.AllowedTopics(settings.topics().names()));
        on(map, Request.DescribeBridge.class, request -> new DescribeBridgeOp(node).describe());
        ProduceTimesOp produceTimes = new ProduceTimesOp();
        on(map, Request.ProduceTimes.class, request -> produceTimes.read());
        addController(map);
        appendOps = appends;
        handlers = map;
        return map;
    }

    private void addController(Map<Class<? extends Request>, Handler<Request>> map) {
        ControllerEvents events = new ControllerEvents(node, new ControllerMembers());
        ControllerOps controller = new ControllerOps(events, settings.topics());
        CreateTopicOp create = new CreateTopicOp(events, settings.topics());
        EnsureEpochOp epochs = new EnsureEpochOp(events, new Pacer(settings.metadataRecordsPerSecond()));
        on(map, Request.PutFence.class, controller::putFence);
        on(map, Request.AdvanceFence.class, controller::advanceFence);
        on(map, Request.PutHold.class, new HoldRecords(events, settings.topics(), settings.moves())::put);
        RpoRecords rpo = new RpoRecords(events, settings.topics());
        on(map, Request.PutRpoLimit.class, rpo::put);
        on(map, Request.PutRpoTimes.class, rpo::putTimes);
        CleanerLimitRecords limits = new CleanerLimitRecords(events, new Pacer(settings.metadataRecordsPerSecond()));
        on(map, Request.LimitCleaner.class, limits::limit);
        on(map, Request.ReleaseCleaner.class, limits::release);
        on(map, Request.HoldCompaction.class, limits::hold);
        on(map, Request.CreateTopic.class, create::create);
        on(map, Request.ValidateTopic.class, create::validate);
        on(map, Request.EnsureEpoch.class, epochs::ensure);
        on(
                map,
                Request.DistrustReplicas.class,
                new DistrustOp(events, epochs, new Pacer(settings.metadataRecordsPerSecond()))::distrust);
        on(map, Request.ReserveProducerIds.class, controller::reserveProducerIds);
    }

    private static <R extends Request> void on(
            Map<Class<? extends Request>, Handler<Request>> map, Class<R> kind, Handler<R> handler) {
        map.put(kind, request -> handler.handle(kind.cast(request)));
    }

    @Override
    public Response handle(Request request) throws BridgeException {
        if (request instanceof Request.CheckControllers check) {
            return controllers.check(check);
        }
        node.require(featureOf(request));
        return request.isForController() ? controllers.askActive(request) : carryOut(request);
    }

    /** Returns the feature that a request to the controller would start to use on the brokers. */
    private static Feature featureOf(Request request) {
        if (request instanceof Request.ValidateTopic validation) {
            return featureOf(validation.creation());
        }
        if (request instanceof Request.CreateTopic creation && TieredMirrors.isTiered(creation.configs())) {
            return Feature.TIERED_STORAGE;
        }
        return request instanceof Request.PutHold put
                        && put.hold().isPending()
                        && !put.topicIds().isEmpty()
                ? Feature.SWITCHOVER
                : Feature.CORE;
    }

    @Override
    public Response append(Request.Append request, Consumer<Runnable> wakeUps) throws BridgeException {
        AppendOps appends = appendOps;
        if (appends == null) {
            return carryOut(request);
        }
        try {
            return appends.append(request, wakeUps);
        } catch (Throwable e) {
            throw Failures.toRefusal(request, e);
        }
    }

    /** Executes a request on this node, even a controller request. Used for requests from the bridges of other nodes. */
    public Response carryOut(Request request) throws BridgeException {
        try {
            Map<Class<? extends Request>, Handler<Request>> present = handlers;
            Handler<Request> handler = (present == null ? build() : present).get(request.getClass());
            if (handler == null) {
                throw new BridgeException(
                        ErrorCode.INVALID_REQUEST,
                        Failures.nameOf(request) + " is not an operation of a partition or controller");
            }
            return handler.handle(request);
        } catch (Throwable e) {
            // Includes Errors: a missing class or a full heap must be reported to the caller, and must not kill the
            // thread.
            throw Failures.toRefusal(request, e);
        }
    }

    @Override
    public AutoCloseable watch(Consumer<Response.WatchUpdate> sink) {
        return watches.watch(sink);
    }

    @Override
    public String topicName(UUID topicId) {
        TopicImage topic = image.topics().getTopic(TopicRules.uuid(topicId));
        return topic == null ? "?" : topic.name();
    }
}
