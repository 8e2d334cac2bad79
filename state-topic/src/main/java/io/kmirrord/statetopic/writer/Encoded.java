// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.writer;

import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Serializes records and assigns their partitions. Pure function. */
final class Encoded {

    private Encoded() {}

    /** @throws StateTopicException INVALID for a record that no reader would accept, or one that is too large */
    static List<ProducerRecord<byte[], byte[]>> of(List<StateRecord> records, String topic, StateCodec codec) {
        List<ProducerRecord<byte[], byte[]>> encoded = new ArrayList<>(records.size());
        for (StateRecord record : records) {
            byte[] key = codec.encode(record.key());
            byte[] value = codec.encode(RecordSize.fitted(checked(record)).value());
            long bytes = key.length + (value == null ? 0L : value.length);
            if (bytes > RecordSize.MAX_BYTES) {
                throw new StateTopicException(
                        Reason.INVALID,
                        "the record of " + record.key() + " has " + bytes + " bytes; accepted: at most "
                                + RecordSize.MAX_BYTES
                                + ". Use patterns instead of long lists of topic names, or fewer settings");
            }
            encoded.add(new ProducerRecord<>(topic, StatePartitions.of(record.key()), key, value));
        }
        return encoded;
    }

    private static StateRecord checked(StateRecord record) {
        try {
            return StateCodec.checked(record);
        } catch (IllegalArgumentException e) {
            throw new StateTopicException(Reason.INVALID, String.valueOf(e.getMessage()), e);
        }
    }
}
