// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.LinkCheck;
import io.kmirrord.bridge.link.LinkReport;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hooks that serve only performance. They have their own link check and their own transformer, so that a failure is only a warning.
 * Their code may use only those members of the broker that the rest of the bridge needs too. Confined to one thread.
 */
final class OptionalHooks {
    private final List<HookPoint> linked = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Installation installation;

    /** Looks the hooks up in a broker that has passed the link check. */
    OptionalHooks(ClassBytes broker, LinkReport report) {
        installation = new Installation(report);
        for (HookPoint point : HookPoint.OPTIONAL) {
            try {
                LinkCheck.problem(broker, point.member()).ifPresentOrElse(problems::add, () -> linked.add(point));
            } catch (IOException | RuntimeException e) {
                problems.add(point.member() + ": " + e);
            }
        }
    }

    /** Loads the hooked classes, so the transformer of the required hooks must be installed first. */
    void install(Instrumentation instrumentation, @Nullable ClassLoader loader) {
        try {
            HookWeaver.install(instrumentation, linked, installation);
            Startup.loadHookedClasses(instrumentation, loader, linked, installation);
        } catch (RuntimeException | LinkageError e) {
            problems.add(e.toString());
        }
        problems.addAll(installation.problems());
    }

    /** Returns a line for the operator about each problem. */
    List<String> warnings() {
        return problems.stream()
                .map(
                        problem -> "an optional hook is unavailable (" + problem
                                + "). Mirroring works, but its catch-ups and truncations can delay the replication of other topics; install a bridge that supports this broker fully")
                .toList();
    }
}
