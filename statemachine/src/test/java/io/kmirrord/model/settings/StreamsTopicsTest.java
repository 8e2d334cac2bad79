// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamsTopicsTest {
    @ParameterizedTest
    @CsvSource({
        "app-counts-repartition,true,true",
        "app-join-subscription-registration-topic,true,true",
        "app-join-subscription-response-topic,true,true",
        "app-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic,true,true",
        "app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic,true,true",
        "app-KTABLE-FK-JOIN-SUBSCRIPTION-STATE-STORE-0000000010-changelog,false,true",
        "app-repartition-audit,false,false",
        "orders-topic,false,false"
    })
    void onlyRepartitionTopicsArePurged(String topic, boolean purged, boolean internal) {
        assertThat(StreamsTopics.isPurged(topic)).isEqualTo(purged);
        assertThat(StreamsTopics.isInternal(topic)).isEqualTo(internal);
    }
}
