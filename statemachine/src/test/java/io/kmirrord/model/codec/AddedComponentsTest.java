// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordValue;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import org.junit.jupiter.api.Test;

class AddedComponentsTest {
    private final ObjectMapper mapper = new ObjectMapper();

    @Test
    void everyDefaultNamesAComponentOfItsType() {
        assertThat(AddedComponents.ALL)
                .allSatisfy(added -> assertThat(added.type().getRecordComponents())
                        .extracting(RecordComponent::getName)
                        .contains(added.name()));
    }

    @Test
    void aFieldOfALaterReleaseDoesNotSelectTheDefaultsOfAnotherType() throws IOException {
        JsonNode preview = mapper.readTree("{\"start\":{\"confirmCut\":true,\"desired\":1,\"confirmedLoss\":7}}");
        AddedComponents.supply(preview, DaemonRequest.StartPreview.class, mapper);
        assertThat(preview.at("/start/fromMs").asLong()).isEqualTo(DaemonRequest.StartRequest.EARLIEST);
        assertThat(preview.at("/start/confirmedLoss").asLong()).isEqualTo(7);
        assertThat(preview.path("start").has("seenEnds")).isFalse();
    }

    @Test
    void recordsInMapsGetTheirDefaults() throws IOException {
        JsonNode heartbeat = mapper.readTree("{\"coordinated\":{\"west\":{}}}");
        AddedComponents.supply(heartbeat, RecordValue.Heartbeat.class, mapper);
        assertThat(heartbeat.at("/coordinated/west/pointAgeMs").asLong()).isEqualTo(-1);
    }
}
