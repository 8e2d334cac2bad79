// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.link.ClassBytes;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.link.LinkCheck;
import io.kmirrord.bridge.link.LinkReport;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.Test;

/** Tests broker classes that were loaded before the bridge started, and that the JVM no longer allows it to retransform. */
final class FailedRetransformationTest {
    private static final String CHANGED = "class redefinition failed: attempted to change the schema";

    private final Installation installation = new Installation(new LinkReport("4.4.0", null, 0, List.of(), Map.of()));

    /** Simulates another agent that changes a class's structure when the class is loaded, but not on retransformation. */
    private static Instrumentation refusing(Class<?>... loaded) {
        return (Instrumentation) Proxy.newProxyInstance(
                FailedRetransformationTest.class.getClassLoader(),
                new Class<?>[] {Instrumentation.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getAllLoadedClasses" -> loaded;
                    case "retransformClasses" -> throw new UnsupportedOperationException(CHANGED);
                    default -> method.getReturnType() == boolean.class ? true : null;
                });
    }

    @Test
    void aHookThatIsNotInstalledIsReportedAlthoughItsCodeWasGenerated() {
        HookWeaver.install(refusing(UnifiedLog.class), HookPoint.REQUIRED, installation);
        assertThat(installation.problems()).anyMatch(text -> text.contains("UnifiedLog") && text.contains(CHANGED));
    }

    @Test
    void optionalHooksThatCannotBeReadOrWovenAreWarnings() throws IOException {
        ClassLoader loader = FailedRetransformationTest.class.getClassLoader();
        assertThat(OptionalHooks.warnings(OptionalHooks.install(refusing(), loader, installation.report())))
                .anyMatch(text -> text.contains("AbstractFetcherManager") && text.contains(CHANGED));
        ClassBytes classes = ClassBytes.ofLoader(loader);
        LinkReport unreadable = new LinkCheck(classes, List.of())
                .run(
                        path -> path.contains("RLMCopyTask") ? new byte[3] : classes.read(path),
                        "",
                        HookPoint.ALL.stream().map(HookPoint::member).toList());
        assertThat(unreadable.linked()).isTrue();
        assertThat(unreadable.unavailable()).containsOnlyKeys(Feature.TIERED_STORAGE);
    }

    @Test
    void onlyAMissingMemberIsBlamedOnTheKafkaVersion() {
        installation.failed("kafka.cluster.Partition", new IllegalStateException(CHANGED));
        Installation unlinked = new Installation(new LinkReport("4.9.0", null, 0, List.of("no adapter"), Map.of()));

        assertThat(installation.explanation())
                .contains("another Java agent", "kafka.cluster.Partition", CHANGED)
                .doesNotContain("not supported");
        assertThat(unlinked.explanation()).contains("broker 4.9.0 is not supported", "no adapter");
    }

    @Test
    void startupContinuesAndReportsTheMissingHooks() {
        Startup.loadHookedClasses(
                refusing(), FailedRetransformationTest.class.getClassLoader(), HookPoint.REQUIRED, installation);
        assertThat(installation.problems())
                .anyMatch(text -> text.contains("UnifiedLog") && text.contains(CHANGED))
                .anyMatch(text -> text.contains("SharedServer"));
    }
}
