// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.brokers.BrokerKeys;
import io.kmirrord.testkit.cluster.KafkaClassPath;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads the configs and features from the jars of every supported Kafka version, so that none stays unclassified. */
final class BrokerKeysTest {
    static List<KafkaVersion> versions() {
        return Versions.DESTINATIONS;
    }

    @ParameterizedTest
    @MethodSource("versions")
    void everyConfigAndFeatureLevelIsClassified(KafkaVersion version) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (Path jar : KafkaClassPath.broker(version)) {
            jars.add(jar.toUri().toURL());
        }
        try (URLClassLoader kafka =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object definition = kafka.loadClass("org.apache.kafka.server.config.AbstractKafkaConfig")
                    .getField("CONFIG_DEF")
                    .get(null);
            assertThat(((Set<?>) call(definition, "names"))
                            .stream().map(String::valueOf).toList())
                    .hasSizeGreaterThan(300)
                    .filteredOn(key -> BrokerKeys.ofConfig(key).isEmpty())
                    .as("configs of Kafka %s to add to ComparedKeys, InvisibleKeys or BrokerKeys", version)
                    .isEmpty();

            List<?> features = (List<?>) kafka.loadClass("org.apache.kafka.server.common.Feature")
                    .getField("PRODUCTION_FEATURES")
                    .get(null);
            assertThat(features).hasSizeGreaterThan(3);
            for (Object feature : features) {
                String name = (String) call(feature, "featureName");
                for (int level = 1; level <= (Short) call(feature, "latestProduction"); level++) {
                    assertThat(BrokerKeys.ofFeature(name, level))
                            .as("%s=%d of Kafka %s, to add to GroupFeature or BrokerKeys", name, level, version)
                            .isPresent();
                }
            }
        }
    }

    @Test
    void theNextConfigOfAKnownFamilyAndTheNextLevelAreNotClassified() {
        assertThat(BrokerKeys.ofConfig("log.cleaner.new.limit")).isEmpty();
        assertThat(BrokerKeys.ofFeature("transaction.version", 3)).isEmpty();
        assertThat(BrokerKeys.ofFeature("group.version", 2)).isEmpty();
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
