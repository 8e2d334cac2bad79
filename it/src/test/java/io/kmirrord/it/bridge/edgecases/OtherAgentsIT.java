// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.bridge.edgecases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.BridgeCluster;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Jdks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other agents in the broker's JVM, and the newest JDK. */
@Tag("versions")
final class OtherAgentsIT {
    private static final int NODE = 1;

    /** Rewrites every Kafka class at load, loads one early, and transforms it once more, as monitoring agents do. */
    private static final String SOURCE = """
            import java.lang.instrument.ClassFileTransformer;
            import java.lang.instrument.Instrumentation;
            import java.security.ProtectionDomain;
            public final class Other {
                public static void premain(String arguments, Instrumentation instrumentation) throws Exception {
                    instrumentation.addTransformer(new ClassFileTransformer() {
                        private boolean told;
                        @Override
                        public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
                            if (name == null || !name.startsWith("kafka/") && !name.startsWith("org/apache/kafka/")) {
                                return null;
                            }
                            if (!told) {
                                told = true;
                                System.out.println("the other agent transforms");
                            }
                            return bytes.clone();
                        }
                    }, true);
                    Class<?> early = Class.forName("org.apache.kafka.storage.internals.log.UnifiedLog");
                    instrumentation.retransformClasses(early);
                }
            }
            """;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void anotherAgentBeforeOrAfterTheBridgeChangesNothing(String order) throws Exception {
        String option = "-javaagent:" + otherAgent(CLUSTERS.dir().resolve("agent-" + order));
        KafkaClusterBuilder builder = KafkaCluster.builder();
        // JAVA_TOOL_OPTIONS come before JDK_JAVA_OPTIONS, which hold the bridge, and the command line comes last.
        if (order.equals("before")) {
            builder.nodeEnv(NODE, "JAVA_TOOL_OPTIONS", option);
        } else {
            builder.jvmOption(option);
        }
        BridgeCluster bridges = BridgeCluster.start(CLUSTERS, order, builder);
        assertThat(Files.readString(bridges.kafka().node(NODE).logFile())).contains("the other agent transforms");
        WorkingBridge.require(bridges);
    }

    @Test
    void theBridgeRunsOnJdk17() throws Exception {
        Path jdk =
                Jdks.find(17).orElseGet(() -> Assumptions.abort("No JDK 17 found: install one and set JAVA_HOME_17"));
        BridgeCluster bridges =
                BridgeCluster.start(CLUSTERS, "jdk17", KafkaCluster.builder().javaHome(jdk));
        WorkingBridge.require(bridges);
        assertThat(bridges.kafka().node(NODE).logFile()).content().doesNotContain("io.kmirrord.bridge.shaded");
    }

    private static Path otherAgent(Path dir) throws IOException {
        Path classes = Files.createDirectories(dir.resolve("classes"));
        Path source = Files.writeString(dir.resolve("Other.java"), SOURCE);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", "17", "-d", classes.toString(), source.toString());
        assertThat(result).isZero();
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", "Other");
        attributes.putValue("Can-Retransform-Classes", "true");
        Path jar = dir.resolve("other.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file, manifest);
                Stream<Path> compiled = Files.list(classes)) {
            for (Path path : compiled.toList()) {
                out.putNextEntry(new JarEntry(path.getFileName().toString()));
                Files.copy(path, out);
                out.closeEntry();
            }
        }
        return jar;
    }
}
