// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.settings.Precaution;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Writes and reads a readiness report as the details of an outcome: a JSON object under the word of each item. Thread-safe. */
public final class ReadinessCodec {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private ReadinessCodec() {}

    public static Map<String, String> encode(Map<Precaution, ReadinessItem> items) {
        Map<String, String> details = new HashMap<>();
        items.forEach((precaution, item) ->
                details.put(precaution.word(), MAPPER.valueToTree(item).toString()));
        return details;
    }

    /** Returns one item, which is unknown if it is missing, damaged or of a later release. */
    public static ReadinessItem decode(Map<String, String> details, Precaution precaution) {
        ReadinessItem unknown = ReadinessItem.of(Risk.NOT_REPORTED);
        try {
            return Objects.requireNonNullElse(
                    MAPPER.readValue(details.getOrDefault(precaution.word(), "null"), ReadinessItem.class), unknown);
        } catch (JsonProcessingException e) {
            return unknown;
        }
    }
}
