// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Quotas;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Shared;
import io.kmirrord.testkit.junit.Clusters;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A broker sends an empty fetch response to a client that exceeds its quota, which must not be read as the end of the log. */
@Tag("push")
final class ThrottledSourceIT {
    private static final String TOPIC = "throttled";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void anEqualTopicIsReportedAsEqual() throws Exception {
        MirrorFixture fixture = CLUSTERS.share(Shared.ONE_TO_ONE);
        Records.create(fixture.source(), TOPIC, 1, 1);
        // Kafka allows a burst of ten seconds' quota; this is twice as much.
        Records.write(fixture.source(), new TopicPartition(TOPIC, 0), 2_000, 10_000);
        fixture.startTopics(List.of(TOPIC));
        fixture.awaitMirrored(List.of(TOPIC));
        Quotas.limitConsumers(fixture.sourceOffsets().admin(), 1_000_000.0);
        try {
            Console verify =
                    Console.at(fixture.destination(), "verify", fixture.mirror(), "--topics", TOPIC, "-o", "json");
            assertThat(verify.exitCode()).as(verify + fixture.daemonLogs()).isZero();
            assertThat(verify.json().path("verdict").asText()).isEqualTo("EQUAL");
        } finally {
            Quotas.limitConsumers(fixture.sourceOffsets().admin(), null);
        }
    }
}
