// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statetopic.PartitionProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Progress records as JSON. Thread-safe. Unknown fields are ignored.
 *
 * <pre>
 * {"type":"Progress","v":1,"nodeId":3,"partitions":[{"partition":{"mirror":"west","topicId":"...","partition":0},"topic":"orders", ...}]}
 * </pre>
 */
public final class ProgressCodec {
    /** Version that this release writes, and the highest that it reads. */
    public static final int VERSION = 1;

    private static final String TYPE = "Progress";

    private final ObjectMapper mapper = new ObjectMapper();

    /**
     * Returns records, each of them below a size unless a single partition is above it.
     *
     * @param maxBytes of a record
     */
    public List<byte[]> encode(int nodeId, List<PartitionProgress> partitions, int maxBytes) {
        byte[] head = ("{\"type\":\"" + TYPE + "\",\"v\":" + VERSION + ",\"nodeId\":" + nodeId + ",\"partitions\":[")
                .getBytes(StandardCharsets.UTF_8);
        List<byte[]> records = new ArrayList<>();
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        for (PartitionProgress partition : partitions) {
            byte[] figures = bytes(partition);
            if (record.size() > 0 && record.size() + figures.length + 3 > maxBytes) {
                records.add(ended(record));
                record = new ByteArrayOutputStream();
            }
            if (record.size() == 0) {
                record.writeBytes(head);
            } else {
                record.write(',');
            }
            record.writeBytes(figures);
        }
        if (record.size() > 0) {
            records.add(ended(record));
        }
        return records;
    }

    private static byte[] ended(ByteArrayOutputStream record) {
        record.writeBytes("]}".getBytes(StandardCharsets.UTF_8));
        return record.toByteArray();
    }

    private byte[] bytes(PartitionProgress partition) {
        try {
            return mapper.writeValueAsBytes(partition);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a record of plain values is always writable: " + partition, e);
        }
    }

    /**
     * Reads a record.
     *
     * @throws IOException if it is not one that this release can read
     */
    public List<PartitionProgress> decode(byte[] record) throws IOException {
        return decode(record, partition -> true);
    }

    /**
     * Reads the reports of some partitions, and does not check the others.
     *
     * @throws IOException if the record is not one that this release can read
     */
    public List<PartitionProgress> decode(byte[] record, Predicate<PartitionId> wanted) throws IOException {
        String type = "";
        int version = 0;
        List<PartitionProgress> partitions = List.of();
        try (JsonParser json = mapper.createParser(record)) {
            boolean object = json.nextToken() == JsonToken.START_OBJECT;
            while (object && json.nextToken() == JsonToken.FIELD_NAME) {
                String field = json.currentName();
                json.nextToken();
                switch (field) {
                    case "type" -> type = json.getValueAsString("");
                    case "v" -> version = json.getIntValue();
                    case "partitions" -> partitions = new ReportParser(json).reports(wanted);
                    default -> {}
                }
                json.skipChildren();
            }
        }
        if (!type.equals(TYPE) || version < 1 || version > VERSION) {
            throw new IOException("accepted: a JSON object of type " + TYPE + ", v 1 to " + VERSION);
        }
        return partitions;
    }
}
