// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordSizeTest {
    private static final List<String> TOPICS = IntStream.range(0, 50_000)
            .mapToObj(number -> "t".repeat(240) + number)
            .toList();

    private static RecordValue fitted(RecordKey key, RecordValue value) {
        StateRecord record = RecordSize.fitted(new StateRecord(key, value));
        assertThat(RecordSize.of(record)).isLessThanOrEqualTo(RecordSize.MAX_BYTES);
        return Objects.requireNonNull(record.value());
    }

    @ParameterizedTest
    @CsvSource({"50000, true", "3500, false"})
    void anOperationKeepsTheTopicsThatFitAndCountsTheOthers(int count, boolean shortened) {
        RecordValue.Operation stored = (RecordValue.Operation) fitted(
                new RecordKey.Operation("m", "op"),
                new RecordValue.Operation("failover", TOPICS.subList(0, count), "ada", "host", "1", 5));
        assertThat(stored.topics().size() + stored.omittedTopics()).isEqualTo(count);
        assertThat(stored.omittedTopics() > 0).isEqualTo(shortened);
    }

    @Test
    void anOutcomeKeepsItsResultAndTotals() {
        Map<String, String> details =
                new HashMap<>(Map.of("transactions aborted", "3", "code", "LAG", "huge", "\"".repeat(500_000)));
        TOPICS.forEach(topic -> details.put("stopped." + topic, "0:5/1200+0"));
        RecordValue.Outcome stored = (RecordValue.Outcome) fitted(
                new RecordKey.OperationOutcome("m", "op"),
                new RecordValue.Outcome(false, "\u0001\u20ac".repeat(500_000), 1, 5, details));
        assertThat(stored.done()).isFalse();
        assertThat(stored.message()).endsWith("(1000000 characters)");
        assertThat(stored.details().get("transactions aborted")).isEqualTo("3");
        assertThat(stored.details().get("code")).isEqualTo("LAG");
        assertThat(stored.details().get(RecordSize.OMITTED))
                .isEqualTo(Integer.toString(details.size() - (stored.details().size() - 1)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theGroupSyncOfATopicWithManyTruncationsFitsAndLosesNothing(boolean share) {
        String topic = "7".repeat(249);
        List<Integer> partitions = IntStream.range(0, 20_000).boxed().toList();
        List<String> ids = partitions.stream()
                .map(number -> topic + "-" + number + "/1798000000000-1048576-12")
                .toList();
        RecordKey key = share ? new RecordKey.ShareGroupSync("m", topic, 5) : new RecordKey.GroupSync("m", topic, 5);
        RecordValue sync =
                new RecordValue.GroupSync(1, partitions, ids, List.of(), List.of(), List.of(), 5, List.of(), Map.of());
        StateCodec codec = new StateCodec();
        Decoded read = codec.decode(codec.encode(key), codec.encode(fitted(key, sync)));
        assertThat(read.equals(new Decoded.Known(new StateRecord(key, sync)))).isTrue();
    }

    @Test
    void theRewindOfTenThousandPartitionsFitsAndLosesNothing() {
        Map<Integer, Rewind.Target> targets = new HashMap<>();
        for (int partition = 0; partition < 10_000; partition++) {
            targets.put(partition, new Rewind.Target(1_000_000_000_000L, 3_000_000, List.of(10_000_000L, 10_000_001L)));
        }
        RecordKey key = new RecordKey.MirrorTopic("m", "t", 5, 1, "op");
        RecordValue.MirrorTopic plain =
                new RecordValue.MirrorTopic(null, Desired.STOPPED, false, false, Map.of(), Map.of(), 5);
        RecordValue value = plain.withRewind(new Rewind(targets, false));
        StateCodec codec = new StateCodec();
        Decoded read = codec.decode(codec.encode(key), codec.encode(fitted(key, value)));
        assertThat(read.equals(new Decoded.Known(new StateRecord(key, value)))).isTrue();
        assertThat(codec.encode(plain)).asString(StandardCharsets.UTF_8).doesNotContain("rewind");
    }

    @Test
    void stateIsNeverShortened() {
        StateRecord definition = new StateRecord(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(Map.of(), TOPICS, List.of(), null, 1, false, 5));
        assertThat(RecordSize.fitted(definition)).isSameAs(definition);
    }
}
