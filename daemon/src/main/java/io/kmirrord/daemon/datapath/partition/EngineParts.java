// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.limits.FetchPace;
import io.kmirrord.daemon.datapath.replication.Limits;
import io.kmirrord.daemon.datapath.salvage.SalvageStore;
import io.kmirrord.daemon.node.monitoring.metrics.EngineMetrics;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.export.SalvageManifest;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Collaborators of an engine; it closes none of them.
 *
 * @param node the node queue
 * @param stateConfig names of the state topic, the same on the source
 * @param settling of group offsets, before a partition opens
 * @param sources creates the client of a mirror's source
 * @param salvaged called with each salvage; does not block
 * @param io blocking file work
 * @param nowMs wall clock
 * @param partitionMaxBytes of one partition in one fetch
 * @param pace applies the limits to fetches
 */
public record EngineParts(
        EventQueue node,
        BridgeClient bridge,
        StateTopic topic,
        StateWriter writer,
        StateTopicConfig stateConfig,
        ControllerCalls controller,
        GroupSettling settling,
        SourceClients sources,
        Limits limits,
        FetchOptions fetchOptions,
        int partitionMaxBytes,
        FetchPace pace,
        SalvageStore salvages,
        Consumer<SalvageManifest> salvaged,
        Executor io,
        LongSupplier nowMs,
        EngineMetrics metrics,
        EffectObserver observer) {}
