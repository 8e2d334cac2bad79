// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.it;

import com.sun.management.OperatingSystemMXBean;
import io.kmirrord.protocol.ChannelSecurity;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.FetchOptions;
import io.kmirrord.protocol.FetchPosition;
import io.kmirrord.protocol.FetchResult;
import io.kmirrord.protocol.FetchSession;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.KafkaSecurity;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.NewTopics;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Measures fetching in plaintext and with TLS. Run it manually: {@code java -cp TEST_CLASS_PATH io.kmirrord.protocol.it.FetchSpeed
 * [GIGABYTES]}. Prints MB/s and the CPU time of this process for each gigabyte.
 */
public final class FetchSpeed {

    private static final int PARTITIONS = 4;
    private static final int RECORDS = 50_000;
    private static final FetchOptions OPTIONS = new FetchOptions(500, 1, 10 << 20);

    private FetchSpeed() {}

    public static void main(String[] arguments) throws Exception {
        long bytes = (long) (Double.parseDouble(arguments.length == 0 ? "4" : arguments[0]) * (1 << 30));
        Path dir = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "speed");
        SecuredListeners listeners = new SecuredListeners(CertificateAuthority.create(dir));
        // The launcher's brokers use only the first JIT compiler, which has no AES intrinsics.
        try (KafkaCluster cluster = listeners
                .addTo(KafkaCluster.builder()
                        .jvmOption("-XX:TieredStopAtLevel=4")
                        .jvmOption("-XX:CICompilerCount=2")
                        .heapMb(512))
                .start()) {
            write(cluster);
            for (int round = 0; round < 3; round++) {
                measure("plain text", cluster.bootstrapServers(), ChannelSecurity.plaintext(), bytes);
                try (KafkaSecurity tls = KafkaSecurity.of(listeners.client(Listener.TLS))) {
                    measure("TLS", listeners.address(Listener.TLS), tls, bytes);
                }
            }
        }
    }

    private static void write(KafkaCluster cluster) throws Exception {
        try (var admin = cluster.admin()) {
            NewTopics.create(admin, Duration.ofMinutes(1), new NewTopic("speed", PARTITIONS, (short) 1));
        }
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "batch.size", 500_000, "linger.ms", 50);
        byte[] value = new byte[1_000];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS * PARTITIONS; i++) {
                var _ = producer.send(new ProducerRecord<>("speed", i % PARTITIONS, null, value));
            }
        }
    }

    private static void measure(String what, String address, ChannelSecurity security, long wanted) throws Exception {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        try (NettyResources resources = NettyResources.start(1, 64 << 20);
                WireClient client = NettyWireClient.create(
                        WireConfig.of(List.of(Endpoint.parse(address)), "speed", new Random(1))
                                .withSecurity(security),
                        resources)) {
            ClusterMetadata metadata =
                    client.metadata(TopicSelection.names("speed")).get(30, TimeUnit.SECONDS);
            ClusterMetadata.Topic topic = metadata.topics().get(0);
            Map<TopicIdPartition, FetchPosition> changed = new HashMap<>();
            for (int p = 0; p < PARTITIONS; p++) {
                TopicIdPartition partition = new TopicIdPartition(topic.id(), p, "speed");
                changed.put(partition, new FetchPosition(partition, 0, 0, -1, 1 << 20));
            }
            long bytes = 0;
            long cpu = system.getProcessCpuTime();
            long start = System.nanoTime();
            try (FetchSession session = client.openSession(1, OPTIONS)) {
                while (bytes < wanted) {
                    try (FetchResult result = session.fetch(new ArrayList<>(changed.values()), List.of())
                            .get(30, TimeUnit.SECONDS)) {
                        changed.clear();
                        for (FetchedPartition fetched : result.partitions()) {
                            bytes += fetched.records().readableBytes();
                            FetchPosition next = next(fetched);
                            changed.put(next.partition(), next);
                        }
                    }
                }
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            double gigabytes = bytes / (double) (1 << 30);
            System.out.printf(
                    "%-12s %5.0f MB/s, %.2f s of CPU for each GB%n",
                    what, bytes / 1e6 / seconds, (system.getProcessCpuTime() - cpu) / 1e9 / gigabytes);
        }
    }

    /** Returns the position after the last batch, or wraps around to the start. */
    private static FetchPosition next(FetchedPartition fetched) {
        FetchPosition at = fetched.position();
        long next = at.fetchOffset();
        var headers = RecordBatches.headers(fetched.records());
        if (!headers.isEmpty()) {
            next = headers.get(headers.size() - 1).nextOffset();
        }
        return new FetchPosition(at.partition(), next >= RECORDS ? 0 : next, 0, -1, at.maxBytes());
    }
}
