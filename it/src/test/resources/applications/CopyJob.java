// SPDX-License-Identifier: Apache-2.0
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * A Flink job that copies a topic exactly once to one topic for each transaction naming strategy, and stops with a savepoint.
 * Arguments: bootstrap servers, the number of records to copy, the file for the savepoint's path, and optionally a savepoint to restore.
 */
public final class CopyJob {
    private static final Semaphore COPIED = new Semaphore(0);

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> fail(failure));
        String servers = arguments[0];
        Path result = Path.of(arguments[2]);
        Configuration configuration = configuration();
        if (arguments.length > 3) {
            configuration.setString("execution.state-recovery.path", arguments[3]);
        }
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(1, configuration);
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(servers)
                .setTopics("flink-input")
                .setGroupId("flink")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        DataStream<String> values = flink.fromSource(source, WatermarkStrategy.noWatermarks(), "input")
                .uid("input")
                .map(CopyJob::count);
        for (TransactionNamingStrategy naming : TransactionNamingStrategy.values()) {
            values.sinkTo(sink(servers, naming)).uid(naming.name());
        }
        JobClient job = flink.executeAsync();
        job.getJobExecutionResult().exceptionally(CopyJob::fail);
        COPIED.acquire(Integer.parseInt(arguments[1]));
        String folder = result.getParent().toUri().toString();
        Files.writeString(result, job.stopWithSavepoint(false, folder, SavepointFormatType.CANONICAL).get());
        System.exit(0);
    }

    private static Configuration configuration() {
        return Configuration.fromMap(Map.of(
                "rest.address", "127.0.0.1",
                "rest.bind-address", "127.0.0.1",
                "jobmanager.bind-host", "127.0.0.1",
                "taskmanager.host", "127.0.0.1",
                "taskmanager.bind-host", "127.0.0.1",
                "restart-strategy.type", "none",
                // Without an earlier checkpoint, the savepoint always contains a transaction.
                "execution.checkpointing.interval", "1 h",
                "execution.checkpointing.min-pause", "1 h"));
    }

    private static KafkaSink<String> sink(String servers, TransactionNamingStrategy naming) {
        return KafkaSink.<String>builder()
                .setBootstrapServers(servers)
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(naming.name())
                .setTransactionNamingStrategy(naming)
                // Flink's default exceeds the broker's transaction.max.timeout.ms.
                .setProperty("transaction.timeout.ms", "900000")
                .setRecordSerializer(KafkaRecordSerializationSchema.builder()
                        .setTopic("flink-" + naming.name())
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();
    }

    private static String count(String value) {
        COPIED.release();
        return value;
    }

    private static <T> T fail(Throwable failure) {
        failure.printStackTrace();
        Runtime.getRuntime().halt(1);
        throw new AssertionError(failure);
    }
}
