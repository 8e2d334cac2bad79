// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** A batch of one record with a chosen producer epoch and sequence. Sending it again repeats its bytes, as a retry does. Immutable. */
record RawBatch(int epoch, int sequence, String value, long timestampMs) {
    /** An id that neither cluster reaches during a history. */
    private static final long PRODUCER_ID = 777;

    /** Above 0, so that there is an older epoch. */
    static final int EPOCH = 1;

    /** The last version that identifies topics by name. */
    private static final short VERSION = 12;

    record Result(Errors error, long offset) {}

    static RawBatch of(int epoch, int sequence, String value) {
        return new RawBatch(epoch, sequence, value, System.currentTimeMillis());
    }

    /** Sends one request with {@code acks=all}. */
    static Map<TopicPartition, Result> send(KafkaNode broker, Map<TopicPartition, RawBatch> batches) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(Waits.LIMIT_MS / 2);
        batches.keySet().stream()
                .collect(Collectors.groupingBy(TopicPartition::topic))
                .forEach((topic, partitions) -> {
                    TopicProduceData data = new TopicProduceData().setName(topic);
                    for (TopicPartition partition : partitions) {
                        data.partitionData()
                                .add(new PartitionProduceData()
                                        .setIndex(partition.partition())
                                        .setRecords(requireNonNull(batches.get(partition))
                                                .records()));
                    }
                    request.topicData().add(data);
                });
        Map<TopicPartition, Result> results = new HashMap<>();
        for (ProduceResponseData.TopicProduceResponse topic :
                exchange(broker, request).data().responses()) {
            topic.partitionResponses()
                    .forEach(one -> results.put(
                            new TopicPartition(topic.name(), one.index()),
                            new Result(Errors.forCode(one.errorCode()), one.baseOffset())));
        }
        assertThat(results).containsOnlyKeys(batches.keySet());
        return results;
    }

    private MemoryRecords records() {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return MemoryRecords.withIdempotentRecords(
                Compression.NONE, PRODUCER_ID, (short) epoch, sequence, new SimpleRecord(timestampMs, bytes, bytes));
    }

    private static ProduceResponse exchange(KafkaNode broker, ProduceRequestData data) {
        RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "raw", 1);
        ByteBuffer request = new ProduceRequest(data, VERSION).serializeWithHeader(header);
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), broker.plan().port())) {
            socket.setSoTimeout(Waits.LIMIT_MS);
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(Integer.BYTES + request.remaining())
                            .putInt(request.remaining())
                            .put(request)
                            .array());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return (ProduceResponse)
                    AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
        } catch (IOException e) {
            throw new UncheckedIOException("No produce response from " + broker, e);
        }
    }
}
