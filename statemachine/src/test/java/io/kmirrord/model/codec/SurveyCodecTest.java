// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SurveyCodecTest {
    private final SurveyCodec codec = new SurveyCodec();
    private final StateCodec records = new StateCodec();

    @ParameterizedTest
    @CsvSource({"50000, 1", "1, 50000", "0, 0"})
    void aLargeSurveyIsSplitIntoRecordsThatFit(int topicCount, int partitionCount) {
        long far = 1L << 60;
        List<SourceSurvey.Partition> partitions =
                Collections.nCopies(partitionCount, new SourceSurvey.Partition(far, far + 1, far + 2, -1));
        Map<String, SourceSurvey.Topic> topics = new HashMap<>();
        for (int number = 0; number < topicCount; number++) {
            String name = "t".repeat(240) + number;
            Skipped skipped =
                    number % 100 == 0 ? new Skipped("topic", name, "NO_TOPIC", "\"\u20ac\\".repeat(300)) : null;
            topics.put(name, new SourceSurvey.Topic(new UUID(1, number), number % 2 == 0, partitions, skipped, ""));
        }
        SourceSurvey survey = new SourceSurvey(topics, 7);

        List<RecordValue> parts = OutcomeParts.split(codec.encode(survey), 1, 7).stream()
                .map(this::stored)
                .toList();

        assertThat(codec.decode(OutcomeParts.join(whole(parts.size()), part -> Optional.of(parts.get(part))), 7)
                        .equals(survey))
                .isTrue();
    }

    private RecordValue stored(RecordValue part) {
        byte[] value = Objects.requireNonNull(records.encode(part));
        assertThat(value.length).isLessThan(700_000);
        Decoded read =
                records.decode(records.encode(new RecordKey.RequestOutcome("m", OutcomeParts.id("r", 0))), value);
        return Objects.requireNonNull(((Decoded.Known) read).record().value());
    }

    private static RecordValue.Outcome whole(int parts) {
        return new RecordValue.Outcome(true, "", 1, 7, OutcomeParts.announced(parts));
    }

    @Test
    void aMissingPartIsNotAShorterSurvey() {
        assertThatThrownBy(() -> OutcomeParts.join(
                        whole(2), part -> Optional.<RecordValue>of(whole(0)).filter(one -> part == 0)))
                .hasMessage("part 2 of 2 is missing");
        assertThatThrownBy(() ->
                        OutcomeParts.join(new RecordValue.Outcome(true, "", 1, 7, Map.of()), part -> Optional.empty()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[0,1,2]",
                "[0,1,-2,3]",
                "[0,1,2.5,3]",
                "{",
                "",
                "[\"b\",\"no id\",true,null,null,\"\"]",
                "[\"b\"]"
            })
    void aMalformedLineIsRejected(String line) {
        assertThatThrownBy(() -> codec.decode(List.of("[\"a\",null,true,null,null,\"\"]", line), 0))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void punctuationInAFactIsNotTakenForAdvice() {
        Clauses clauses = new Clauses("is denied: Not authorized. See the log; code 29", "grant it");
        Skipped item = Skipped.topic("a", "DESTINATION_UNAUTHORIZED", clauses.joined(), clauses);
        assertThat(item.fact()).isEqualTo(clauses.fact());
        assertThat(item.advice()).contains("grant it");
        SourceSurvey survey = new SourceSurvey(Map.of("a", new SourceSurvey.Topic(null, true, List.of(), item, "")), 7);
        assertThat(codec.decode(codec.encode(survey), 7)).isEqualTo(survey);
    }
}
