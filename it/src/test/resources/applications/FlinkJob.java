// SPDX-License-Identifier: Apache-2.0
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
 * Arguments: bootstrap servers, the number of records to copy, and optionally a savepoint to restore. Returns the new savepoint.
 */
public final class FlinkJob {
    private static final Semaphore COPIED = new Semaphore(0);

    public static void main(String[] arguments) throws Exception {
        JobHost.serve(FlinkJob::copy);
    }

    private static String copy(List<String> arguments) throws Exception {
        COPIED.drainPermits();
        String servers = arguments.get(0);
        Configuration configuration = configuration();
        if (arguments.size() > 2) {
            configuration.setString("execution.state-recovery.path", arguments.get(2));
        }
        StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(1, configuration);
        KafkaSource<String> source = KafkaSource.<String>builder()
                .setBootstrapServers(servers)
                .setTopics("jobs-input")
                .setGroupId("flink")
                .setValueOnlyDeserializer(new SimpleStringSchema())
                .build();
        DataStream<String> values = flink.fromSource(source, WatermarkStrategy.noWatermarks(), "input")
                .uid("input")
                .map(FlinkJob::count);
        for (TransactionNamingStrategy naming : TransactionNamingStrategy.values()) {
            values.sinkTo(sink(servers, naming)).uid(naming.name());
        }
        JobClient job = flink.executeAsync();
        CompletableFuture<?> end = job.getJobExecutionResult();
        while (!COPIED.tryAcquire(Integer.parseInt(arguments.get(1)), 100, TimeUnit.MILLISECONDS)) {
            if (end.isDone()) {
                throw new IllegalStateException("the job ended early: " + end.get());
            }
        }
        String folder = Path.of("savepoints").toUri().toString();
        String savepoint = job.stopWithSavepoint(false, folder, SavepointFormatType.CANONICAL).get();
        end.get();
        return savepoint;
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
                        .setTopic("jobs-" + naming.name())
                        .setValueSerializationSchema(new SimpleStringSchema())
                        .build())
                .build();
    }

    private static String count(String value) {
        COPIED.release();
        return value;
    }
}
