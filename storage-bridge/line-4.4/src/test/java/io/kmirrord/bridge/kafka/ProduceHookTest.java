// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.image.ConfigurationImage;
import org.apache.kafka.image.ConfigurationsImage;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;

/** Responses to producers that write to a mirror topic. */
final class ProduceHookTest {
    private static final TopicIdPartition ORDERS = new TopicIdPartition(RealLog.TOPIC_ID, 0, "orders");
    /** This cluster allocates ids from the first slot. */
    private static final long ID_OF_ANOTHER_CLUSTER = 9L << 40;

    private final FenceView fences = new FenceView();
    private final LogLine line = TestedLine.create().log();
    private final ProduceHook hook = new ProduceHook(
            fences,
            new Refusals(line, System::nanoTime),
            TestedLine.create(),
            new Retries(fences, new ResetKeeper(line), TestedLine.create()),
            new RejectedBatches(TestedLine.create(), () -> 0));

    /** A request by topic id does not query the replica manager. */
    @SuppressWarnings("NullAway")
    private Errors answer(long producerId) {
        Map<TopicIdPartition, PartitionResponse> answers = new HashMap<>();
        MemoryRecords records = MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, (short) 0, 0, new SimpleRecord(new byte[1]));
        hook.split(null, CollectionConverters.asScala(Map.of(ORDERS, records)), refused -> {
            answers.putAll(CollectionConverters.asJava(refused));
            return BoxedUnit.UNIT;
        });
        return answers.get(ORDERS).error;
    }

    @Test
    void producersMovedFromTheSourceRetryAndAllOthersAreRejectedPermanently() {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Fence.RESOURCE_NAME);
        String key = Fence.CONFIG_PREFIX + RealLog.TOPIC_ID;
        fences.load(new ConfigurationsImage(
                Map.of(resource, new ConfigurationImage(resource, Map.of(key, "v1;dr;1;MIRRORING;-1;")))));
        assertThat(answer(ID_OF_ANOTHER_CLUSTER)).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(answer(5)).isEqualTo(Errors.POLICY_VIOLATION);
    }
}
