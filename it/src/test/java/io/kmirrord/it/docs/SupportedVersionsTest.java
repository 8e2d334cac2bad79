// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.link.Adapter;
import io.kmirrord.testkit.cluster.KafkaVersion;
import io.kmirrord.testkit.cluster.Versions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The places that cannot take the Kafka versions from the root pom agree with it. */
final class SupportedVersionsTest {
    private static final Path ROOT = Path.of("..");
    private static final Pattern RANGE =
            Pattern.compile("Kafka\\s+([0-9.]+)\\s+to\\s+([0-9.]+)\\s+(?:\\(|in\\s+)KRaft");

    @Test
    void everyDestinationHasAnAdapterAndTheNewestIsTheDefault() {
        assertThat(Stream.of(Adapter.values()).map(Adapter::line))
                .containsExactlyElementsOf(
                        Versions.DESTINATIONS.stream().map(KafkaVersion::line).toList());
        assertThat(Versions.DESTINATIONS).endsWith(Versions.DEFAULT);
    }

    @Test
    void theImageOfABrokerHasTheDefaultVersion() {
        assertThat(ROOT.resolve("docker/kafka/Dockerfile"))
                .content()
                .contains("ARG KAFKA_IMAGE=apache/kafka:" + Versions.DEFAULT + "@");
    }

    @Test
    void theManualStatesTheRangeOfDestinations() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> stated = new ArrayList<>();
        for (Path page : pages) {
            RANGE.matcher(Files.readString(page))
                    .results()
                    .forEach(range -> stated.add(page + ": " + range.group(1) + " to " + range.group(2)));
        }
        String expected = Versions.DESTINATIONS.get(0).line() + " to " + Versions.DEFAULT.line();
        assertThat(stated).isNotEmpty().allSatisfy(range -> assertThat(range).endsWith(expected));
    }
}
