// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.BrokerHooks;
import io.kmirrord.bridge.kafka.BrokerLine;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.TieredMirrors;
import io.kmirrord.bridge.kafka.ops.ControllerService;
import io.kmirrord.bridge.kafka.ops.KafkaOperations;
import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.link.LinkReport;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts the bridge in a JVM that is about to become a node: link check first, then all hooks of a feature or none. Stateless. */
final class Startup {
    private Startup() {}

    static void run(String argument, Instrumentation instrumentation, @Nullable ClassLoader loader)
            throws IOException, ReflectiveOperationException {
        LinkReport report = OwnClasses.check(ClassBytes.ofLoader(loader));
        report.overrideWarning().ifPresent(warning -> BridgeLog.LOG.warn(warning));
        Installation installation = new Installation(report);
        Map<Feature, List<String>> unavailable = Map.of();
        if (report.linked()) {
            HookWeaver.install(instrumentation, HookPoint.REQUIRED, installation);
            unavailable = OptionalHooks.install(instrumentation, loader, report);
            loadHookedClasses(instrumentation, loader, HookPoint.REQUIRED, installation);
        } else {
            HookWeaver.install(instrumentation, List.of(HookPoint.SHARED_SERVER), installation);
        }
        if (installation.problems().isEmpty()) {
            OptionalHooks.warnings(unavailable).forEach(warning -> BridgeLog.LOG.warn(warning));
            startLinked(argument, installation, unavailable.keySet());
        } else {
            BridgeLog.LOG.error(
                    "the storage bridge enforces no fences and rejects every operation: " + installation.explanation());
            Hooks.install(sharedServer -> startUnsupported(argument, installation, sharedServer));
        }
    }

    /** Loads the hooked classes without initialising them, to find out now whether every hook is installed. Otherwise no hook is used. */
    static void loadHookedClasses(
            Instrumentation instrumentation,
            @Nullable ClassLoader loader,
            List<HookPoint> points,
            Installation installation) {
        for (HookPoint point : points) {
            try {
                Class<?> type = Class.forName(point.className(), false, loader);
                if (!installation.isWoven(point.className())) {
                    // The class was loaded while another class was being woven, which happens with other agents, so no
                    // transformer saw it.
                    instrumentation.retransformClasses(type);
                }
            } catch (ClassNotFoundException
                    | UnmodifiableClassException
                    | RuntimeException
                    | LinkageError
                    | InternalError e) {
                installation.failed(point.className(), e);
            }
            if (!installation.isWoven(point.className())) {
                installation.failed(point.className(), new IllegalStateException("its class was not woven"));
            }
        }
    }

    private static void startLinked(String argument, Installation installation, Set<Feature> unavailable)
            throws ReflectiveOperationException {
        Adapter adapter = Objects.requireNonNull(installation.report().adapter(), "linked");
        BrokerLine line = Class.forName(adapter.className())
                .asSubclass(BrokerLine.class)
                .getDeclaredConstructor()
                .newInstance();
        BrokerNode node = new BrokerNode(line, unavailable);
        if (unavailable.contains(Feature.TIERED_STORAGE) && fencesRequired(argument)) {
            TieredMirrors.follow(node, StartGuard.ofThisBroker()::checkTiered);
        }
        Hooks.install(new BrokerHooks(
                node, () -> NodeServer.start(argument, node, settings -> operations(node, installation, settings))));
        BridgeLog.LOG.info("storage bridge " + BridgeVersion.CURRENT + " linked with broker "
                + installation.report().brokerVersion() + ", adapter " + adapter.line() + ", "
                + installation.report().checked() + " members checked");
    }

    private static NodeOperations operations(BrokerNode node, Installation installation, OperationSettings settings) {
        NodeOperations operations = new NodeOperations(node, installation, new KafkaOperations(node, settings));
        node.serveControllerCalls(new ControllerService(operations::handleForOthers));
        return operations;
    }

    private static void startUnsupported(String argument, Installation installation, Object sharedServer) {
        UnsupportedNode node = new UnsupportedNode(sharedServer, fencesRequired(argument));
        node.follow();
        NodeServer.start(argument, node, settings -> new NodeOperations(node, installation, null));
    }

    /** Settings that cannot be read never stop a broker. */
    private static boolean fencesRequired(String argument) {
        try {
            return OperationSettings.fencesRequired(AgentSettings.read(argument));
        } catch (IOException | IllegalArgumentException e) {
            BridgeLog.LOG.error("cannot read " + OperationSettings.FENCES_REQUIRED + "; the node continues", e);
            return false;
        }
    }
}
