// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Response;
import java.io.File;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import kafka.server.ReplicaManager;
import kafka.server.SharedServer;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.ProcessRole;
import org.jspecify.annotations.Nullable;

/**
 * The broker or controller of this JVM: the objects captured while it was built, and the bridge's state for it. One per JVM. Thread-safe.
 */
public final class BrokerNode implements HelloState {
    private final BrokerLine line;
    private final Set<Feature> unavailable;
    private final FenceView fences = new FenceView();
    private final TransactionHook transactions = new TransactionHook(fences);
    private final DiskSpace disks = new DiskSpace();
    private final Uploads uploads = new Uploads();
    private final SuspendedCleaning suspendedCleaning = new SuspendedCleaning();
    private final RecoveryPoints recoveryPoints = new RecoveryPoints(this);
    private final List<ImageListener> imageListeners = new CopyOnWriteArrayList<>();

    private volatile @Nullable SharedServer sharedServer;
    private volatile @Nullable ReplicaManager replicaManager;
    private volatile @Nullable QuorumController controller;
    private volatile ControllerEnvelope.@Nullable Service controllerService;
    private volatile TruncationQueries.@Nullable Service truncationService;
    private volatile MovableClients movable = MovableClients.ALL;

    public BrokerNode(BrokerLine line, Set<Feature> unavailable) {
        this.line = line;
        this.unavailable = Set.copyOf(unavailable);
    }

    /** Returns the features that did not link. */
    public Set<Feature> unavailable() {
        return unavailable;
    }

    /**
     * Rejects the use of a feature that did not link.
     *
     * @throws BridgeException {@link ErrorCode#UNSUPPORTED_BROKER}
     */
    public void require(Feature feature) throws BridgeException {
        if (unavailable.contains(feature)) {
            throw new BridgeException(
                    ErrorCode.UNSUPPORTED_BROKER,
                    "the storage bridge of node " + nodeId() + " lacks the feature '" + feature.label()
                            + "'; install a bridge that supports this broker fully (check with: java -jar storage-bridge.jar check LIBS_DIR)");
        }
    }

    public BrokerLine line() {
        return line;
    }

    public FenceView fences() {
        return fences;
    }

    /** Applies the node's setting, which is read after the hooks are installed. */
    public void limitMoves(MovableClients allowed) {
        movable = allowed;
    }

    MovableClients movable() {
        return movable;
    }

    /** Returns whether a switchover may move the clients of a listener away from this broker. */
    public boolean canMove(String listener) {
        return movable.allows(listener)
                && !MovedClients.ownListeners(sharedServer().brokerConfig()).contains(listener);
    }

    public DiskSpace disks() {
        return disks;
    }

    /** Returns the broker's log directories, in the form that its logs report. */
    public List<String> logDirs() {
        return sharedServer().brokerConfig().logDirs().stream()
                .map(dir -> new File(dir).getAbsolutePath())
                .toList();
    }

    public RecoveryPoints recoveryPoints() {
        return recoveryPoints;
    }

    public Uploads uploads() {
        return uploads;
    }

    public SuspendedCleaning suspendedCleaning() {
        return suspendedCleaning;
    }

    /** Starts serving truncation queries on the broker's listeners. */
    public void serveTruncationQueries(TruncationQueries.Service service) {
        truncationService = service;
    }

    TruncationQueries.@Nullable Service truncationService() {
        return truncationService;
    }

    public TransactionHook transactions() {
        return transactions;
    }

    /**
     * Returns the replica manager.
     *
     * @throws BridgeException {@link ErrorCode#NOT_BROKER} on a node without the role, or before it was built
     */
    public ReplicaManager replicaManager() throws BridgeException {
        ReplicaManager present = replicaManager;
        if (present == null) {
            throw new BridgeException(
                    ErrorCode.NOT_BROKER,
                    "this node is not a broker, or is still starting; send the request to the broker");
        }
        return present;
    }

    /** Returns the replica manager, or null on a node without one. */
    public @Nullable ReplicaManager replicaManagerOrNull() {
        return replicaManager;
    }

    /**
     * Returns the controller of this node, active or not.
     *
     * @throws BridgeException {@link ErrorCode#NOT_CONTROLLER} on a node without the role, or before it was built
     */
    public QuorumController controller() throws BridgeException {
        QuorumController present = controller;
        if (present == null) {
            throw new BridgeException(
                    ErrorCode.NOT_CONTROLLER,
                    "this node is not a controller, or is still starting; send the request to the active controller");
        }
        return present;
    }

    /** Returns the claim epoch of the active controller if this node is the active controller, otherwise -1. */
    public int claimEpoch() {
        QuorumController present = controller;
        return present == null ? -1 : present.curClaimEpoch();
    }

    /** Starts serving calls from the bridges of other nodes. */
    public void serveControllerCalls(ControllerEnvelope.Service service) {
        controllerService = service;
    }

    ControllerEnvelope.@Nullable Service controllerService() {
        return controllerService;
    }

    /** Returns the server components that brokers and controllers share. They are captured before any other object of the node. */
    public SharedServer sharedServer() {
        SharedServer present = sharedServer;
        if (present == null) {
            throw new IllegalStateException("no SharedServer was built in this JVM yet");
        }
        return present;
    }

    @Override
    public int nodeId() {
        return sharedServer().nodeId();
    }

    @Override
    public String clusterId() {
        return sharedServer().clusterId();
    }

    /** Returns the roles that the configuration gives this node. */
    @Override
    public Set<Response.Role> roles() {
        Set<Response.Role> roles = EnumSet.noneOf(Response.Role.class);
        scala.collection.immutable.Set<ProcessRole> configured =
                sharedServer().brokerConfig().processRoles();
        if (configured.contains(ProcessRole.BrokerRole)) {
            roles.add(Response.Role.BROKER);
        }
        if (configured.contains(ProcessRole.ControllerRole)) {
            roles.add(Response.Role.CONTROLLER);
        }
        return roles;
    }

    @Override
    public boolean fenceWanted() {
        return fences.anyFence();
    }

    /** Also true before the first image, because until then a broker leads no partition that could be written to. */
    @Override
    public boolean fenceFollowed() {
        return !fences.isStale();
    }

    /** Registers a listener for metadata images, starting with the next one. */
    public void addImageListener(ImageListener listener) {
        imageListeners.add(listener);
    }

    List<ImageListener> imageListeners() {
        return imageListeners;
    }

    void capture(SharedServer built) {
        sharedServer = built;
    }

    void capture(ReplicaManager built) {
        replicaManager = built;
    }

    void capture(QuorumController built) {
        controller = built;
    }
}
