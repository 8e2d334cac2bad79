// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Fence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.runtime.BoxedUnit;

final class MovedCommitsTest {
    private static final long LOCAL = 7L << 40;
    private static final long MOVED = 3;
    private static final Uuid TOPIC = new Uuid(5, 5);
    private static final String STOPPED = "v1;west;1;STOPPED;9;";
    private static final Errors UNKNOWN = Errors.INVALID_PRODUCER_ID_MAPPING;

    private final FenceView fences = new FenceView();
    private LongPredicate stillMirrored = producerId -> false;
    private final MovedCommits commits = new MovedCommits(fences, producerId -> stillMirrored.test(producerId));
    private String transactionalId = "sink";

    private void fence(Uuid topicId, String text) {
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new ProducerIdsRecord().setNextProducerId(LOCAL + 1_000));
        delta.replay(new TopicRecord().setName("orders").setTopicId(TOPIC));
        delta.replay(new ConfigRecord()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName(Fence.RESOURCE_NAME)
                .setName(Fence.CONFIG_PREFIX + topicId)
                .setValue(text));
        fences.load(delta, delta.apply(MetadataProvenance.EMPTY));
    }

    private void require(long producerId, TransactionResult result, Errors ofKafka, Errors expected) {
        List<Object> response = new ArrayList<>();
        commits.responder(transactionalId, producerId, result, (error, id, epoch) -> {
                    response.addAll(List.of(error, id, epoch));
                    return BoxedUnit.UNIT;
                })
                .apply(ofKafka, producerId, (short) 4);
        assertThat(response).containsExactly(expected, producerId, (short) 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {STOPPED, "v1;west;1;STOPPING;9;1=STOPPED"})
    void afterAStopOnlyTheUnknownMappingIsReplaced(String text) {
        fence(TOPIC, text);
        for (Errors error : EnumSet.complementOf(EnumSet.of(Errors.NONE))) {
            require(MOVED, TransactionResult.COMMIT, error, error == UNKNOWN ? Errors.PRODUCER_FENCED : error);
        }
    }

    @Test
    void localProducersAndAbortsKeepKafkasError() {
        fence(TOPIC, STOPPED);
        require(LOCAL, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
        require(MOVED, TransactionResult.ABORT, UNKNOWN, UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1;west;1;MIRRORING;-1;", "v1;west;1;STOPPING;9;", "unreadable"})
    void aStandbyKeepsKafkasError(String text) {
        fence(TOPIC, text);
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
    }

    @Test
    void aProducerOfATopicThatIsStillMirroredKeepsKafkasError() {
        fence(TOPIC, STOPPED);
        stillMirrored = producerId -> producerId == MOVED;
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
        require(MOVED + 1, TransactionResult.COMMIT, UNKNOWN, Errors.PRODUCER_FENCED);
    }

    @Test
    void aFailedLookupKeepsKafkasError() {
        fence(TOPIC, STOPPED);
        stillMirrored = producerId -> {
            throw new IllegalStateException("injected");
        };
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
    }

    @Test
    void anExpiredLocalIdDiffersFromAMovedOneWithTheSameProducerId() {
        require(MOVED, TransactionResult.COMMIT, Errors.NONE, Errors.NONE);
        fence(TOPIC, STOPPED);
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
        transactionalId = "of-the-source";
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, Errors.PRODUCER_FENCED);
    }

    @Test
    void aCommitWaitsForNoOtherThread() {
        synchronized (commits) {
            assertThat(CompletableFuture.runAsync(
                            () -> require(MOVED, TransactionResult.COMMIT, Errors.NONE, Errors.NONE)))
                    .succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void onlyTheLatestLocalProducersAreRemembered() {
        fence(TOPIC, STOPPED);
        for (long producerId = 0; producerId <= MovedCommits.MAX_LOCAL_PRODUCERS; producerId++) {
            require(producerId, TransactionResult.COMMIT, Errors.NONE, Errors.NONE);
        }
        require(0, TransactionResult.COMMIT, UNKNOWN, Errors.PRODUCER_FENCED);
        require(1, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
    }

    @Test
    void theFenceOfADeletedTopicDoesNotCount() {
        fence(new Uuid(6, 6), STOPPED);
        require(MOVED, TransactionResult.COMMIT, UNKNOWN, UNKNOWN);
    }
}
