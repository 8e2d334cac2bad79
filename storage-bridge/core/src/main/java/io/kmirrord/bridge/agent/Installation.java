// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.LinkReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The linked adapter and the woven hooks of this JVM. Thread-safe. */
final class Installation {
    private final LinkReport report;
    private final Map<String, String> weaveProblems = new ConcurrentHashMap<>();
    private final Set<String> woven = ConcurrentHashMap.newKeySet();

    Installation(LinkReport report) {
        this.report = report;
    }

    LinkReport report() {
        return report;
    }

    void woven(String className) {
        woven.add(className);
    }

    boolean isWoven(String className) {
        return woven.contains(className);
    }

    void failed(String className, Throwable cause) {
        weaveProblems.putIfAbsent(className, "failed to install the hook in " + className + ": " + cause);
    }

    Optional<String> problemOf(String className) {
        return Optional.ofNullable(weaveProblems.get(className));
    }

    /** Returns the reasons why the bridge does not work on this node; empty if it works. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(report.problems());
        problems.addAll(weaveProblems.values());
        return List.copyOf(problems);
    }

    /** Returns the cause of the {@link #problems} and its remedy, for the operator. */
    String explanation() {
        String details = String.join("; ", problems());
        if (!report.problems().isEmpty()) {
            return "broker " + report.brokerVersion() + " is not supported by bridge " + BridgeVersion.CURRENT
                    + "; install a bridge that supports it (check with: java -jar storage-bridge.jar check LIBS_DIR)."
                    + " Missing: " + details;
        }
        return "bridge " + BridgeVersion.CURRENT + " supports broker " + report.brokerVersion()
                + " but cannot install its hooks, possibly because of another Java agent; put the bridge's -javaagent"
                + " option first or remove the other agent, then restart the node. Errors: " + details;
    }
}
