// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.link.LinkReport;
import java.lang.instrument.Instrumentation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The hooks of all features but {@link Feature#CORE}. They have their own transformer, so that a failure affects only its feature. Stateless. */
final class OptionalHooks {
    private OptionalHooks() {}

    /**
     * Installs the hooks of the features that linked. Loads the hooked classes, so the transformer of the required hooks must be installed first.
     *
     * @return the problems of each unavailable feature
     */
    static Map<Feature, List<String>> install(
            Instrumentation instrumentation, @Nullable ClassLoader loader, LinkReport report) {
        Map<Feature, List<String>> unavailable = new TreeMap<>(report.unavailable());
        List<HookPoint> linked = HookPoint.ALL.stream()
                .filter(point -> point.hook().feature() != Feature.CORE
                        && !unavailable.containsKey(point.hook().feature()))
                .toList();
        Installation installation = new Installation(report);
        try {
            HookWeaver.install(instrumentation, linked, installation);
            Startup.loadHookedClasses(instrumentation, loader, linked, installation);
        } catch (RuntimeException | LinkageError e) {
            linked.forEach(point -> installation.failed(point.className(), e));
        }
        for (HookPoint point : linked) {
            installation
                    .problemOf(point.className())
                    .ifPresent(problem -> unavailable.putIfAbsent(point.hook().feature(), List.of(problem)));
        }
        return unavailable;
    }

    /** Returns a line for the operator about each feature. */
    static List<String> warnings(Map<Feature, List<String>> unavailable) {
        return new TreeMap<>(unavailable)
                .entrySet().stream()
                        .map(one -> "an optional hook is unavailable, which disables the feature '"
                                + one.getKey().label() + "' (" + String.join("; ", one.getValue()) + "). "
                                + one.getKey().ifMissing() + "; install a bridge that supports this broker fully")
                        .toList();
    }
}
