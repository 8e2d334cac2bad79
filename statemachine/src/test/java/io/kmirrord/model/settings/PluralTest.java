// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PluralTest {
    @Test
    void onlyOneIsSingular() {
        assertThat(Plural.of(0, "topic")).isEqualTo("0 topics");
        assertThat(Plural.of(1, "topic")).isEqualTo("1 topic");
        assertThat(Plural.of(21, "topic")).isEqualTo("21 topics");
    }

    @Test
    void aVerbAgreesWithTheCount() {
        assertThat(Plural.of(1, "topic is", "topics are")).isEqualTo("1 topic is");
        assertThat(Plural.of(2, "topic is", "topics are")).isEqualTo("2 topics are");
    }
}
