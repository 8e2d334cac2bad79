// SPDX-License-Identifier: Apache-2.0
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.streaming.Durations;
import org.apache.spark.streaming.api.java.JavaStreamingContext;
import org.apache.spark.streaming.kafka010.ConsumerStrategies;
import org.apache.spark.streaming.kafka010.KafkaUtils;
import org.apache.spark.streaming.kafka010.LocationStrategies;

/**
 * A DStream job that starts at its group's offsets, and returns the values of its first batch. Arguments: bootstrap servers, and the
 * name of the topic and the group.
 */
public final class DStreamJob {
    public static void main(String[] arguments) throws Exception {
        JavaSparkContext spark = new JavaSparkContext(new SparkConf()
                .setMaster("local[1]")
                .setAppName("dstream")
                .set("spark.ui.enabled", "false")
                .set("spark.driver.host", "127.0.0.1")
                .set("spark.log.level", "WARN"));
        JobHost.serve(run -> read(spark, run.get(0), run.get(1)));
    }

    private static String read(JavaSparkContext spark, String servers, String name) throws InterruptedException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", servers,
                "group.id", name,
                "enable.auto.commit", false,
                "key.deserializer", StringDeserializer.class,
                "value.deserializer", StringDeserializer.class);
        List<String> values = new CopyOnWriteArrayList<>();
        JavaStreamingContext streaming = new JavaStreamingContext(spark, Durations.seconds(1));
        KafkaUtils.createDirectStream(
                        streaming,
                        LocationStrategies.PreferConsistent(),
                        ConsumerStrategies.<String, String>Subscribe(List.of(name), settings))
                .map(record -> record.value())
                .foreachRDD(batch -> values.addAll(batch.collect()));
        streaming.start();
        try {
            while (values.isEmpty()) {
                streaming.awaitTerminationOrTimeout(100);
            }
        } finally {
            streaming.stop(false);
        }
        return String.join(",", values);
    }
}
