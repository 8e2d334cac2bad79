// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.ProducerIdsImage;
import org.junit.jupiter.api.Test;

final class FenceViewTest {
    private static final long SLOT = 1L << 40;

    private final FenceView fences = new FenceView();

    private void nextProducerId(long id) {
        MetadataImage empty = MetadataImage.EMPTY;
        fences.load(
                new MetadataDelta.Builder().setImage(empty).build(),
                new MetadataImage(
                        empty.provenance(),
                        empty.features(),
                        empty.cluster(),
                        empty.topics(),
                        empty.configs(),
                        empty.clientQuotas(),
                        new ProducerIdsImage(id),
                        empty.acls(),
                        empty.scram(),
                        empty.delegationTokens()));
    }

    @Test
    void aMovedProducerIsRecognizedByItsIdAndALocalOneIsNeverMistakenForIt() {
        nextProducerId(7 * SLOT + 5_000);
        assertThat(fences.isFromElsewhere(3))
                .as("a source that has never been a destination")
                .isTrue();
        assertThat(fences.isFromElsewhere(9 * SLOT + 1))
                .as("a source that was one")
                .isTrue();
        assertThat(fences.isFromElsewhere(7 * SLOT + 12))
                .as("assigned by this cluster")
                .isFalse();
        assertThat(fences.isFromElsewhere(-1)).as("not idempotent").isFalse();
    }
}
