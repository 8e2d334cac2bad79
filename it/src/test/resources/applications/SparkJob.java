// SPDX-License-Identifier: Apache-2.0
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.DataStreamReader;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.StreamingQueryProgress;
import org.apache.spark.sql.streaming.Trigger;

/**
 * A Structured Streaming query that copies a topic to another, always from the same checkpoint, and returns the number of records.
 * Arguments: bootstrap servers, the number of records after which it stops, and optionally maxOffsetsPerTrigger.
 */
public final class SparkJob {
    /** Ends a query that advances without finding its records. */
    private static final int MAX_BATCHES = 8;

    public static void main(String[] arguments) throws Exception {
        SparkSession spark = SparkSession.builder()
                .master("local[1]")
                .config("spark.ui.enabled", false)
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.log.level", "WARN")
                .getOrCreate();
        JobHost.serve(run -> copy(spark, run));
    }

    private static String copy(SparkSession spark, List<String> arguments) throws Exception {
        DataStreamReader source = spark.readStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", arguments.get(0))
                .option("subscribe", "jobs-input")
                .option("startingOffsets", "earliest");
        if (arguments.size() > 2) {
            source.option("maxOffsetsPerTrigger", arguments.get(2));
        }
        StreamingQuery query = source.load()
                .select("value")
                .writeStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", arguments.get(0))
                // Spark caches producers by their settings, and a restarted application has a new one.
                .option("kafka.client.id", UUID.randomUUID().toString())
                .option("topic", "jobs-spark")
                .option("checkpointLocation", Path.of("checkpoint").toUri().toString())
                .trigger(Trigger.ProcessingTime(500))
                .start();
        while (records(query) < Long.parseLong(arguments.get(1)) && batches(query) < MAX_BATCHES) {
            query.awaitTermination(100);
        }
        query.stop();
        return Long.toString(records(query));
    }

    /** Spark reports a batch after it has committed it to the checkpoint. */
    private static long records(StreamingQuery query) {
        return Stream.of(query.recentProgress()).mapToLong(StreamingQueryProgress::numInputRows).sum();
    }

    private static long batches(StreamingQuery query) {
        return Stream.of(query.recentProgress()).mapToLong(StreamingQueryProgress::batchId).distinct().count();
    }
}
