// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.Effect;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that a stop that is repeated after its daemon died writes only one mark. */
final class StopMarkTest {
    private static final short CONTROL = 0x20;
    private static final short TRANSACTIONAL_CONTROL = 0x30;
    private static final int STOP = 2 * EpochBlocks.BLOCK;
    private static final EffectId ID = new EffectId(1, STOP + 5, 7);
    private static final MirrorPartition PARTITION =
            new MirrorPartition(new PartitionId("west", new UUID(1, 2), 0), "orders");
    /** Position of the attributes in a batch. */
    private static final int ATTRIBUTES = 21;

    private static BatchHeader batch(long offset, int epoch, short attributes, long producerId) {
        return new BatchHeader(0, 80, offset, epoch, 1, attributes, 0, 1, 1, producerId, (short) -1, -1, 1);
    }

    @Test
    void theMarkOfThisStopIsFoundWhereTheLogEndsWithIt() {
        assertThat(BridgeEffects.markIn(List.of(batch(40, 3, (short) 0, -1), batch(50, STOP + 2, CONTROL, -1)), ID))
                .contains(50L);
    }

    @Test
    void aMirroredMarkBelongsToAnEarlierStop() {
        assertThat(BridgeEffects.markIn(List.of(batch(50, STOP - 1, CONTROL, -1)), ID))
                .isEmpty();
    }

    @Test
    void neitherAbortNorRecordsAreMarks() {
        assertThat(BridgeEffects.markIn(List.of(batch(50, STOP, TRANSACTIONAL_CONTROL, 9)), ID))
                .isEmpty();
        assertThat(BridgeEffects.markIn(List.of(batch(50, STOP, (short) 0, -1)), ID))
                .isEmpty();
        assertThat(BridgeEffects.markIn(List.of(), ID)).isEmpty();
    }

    @Test
    void aMarkThatIsFollowedByABatchIsIgnored() {
        assertThat(BridgeEffects.markIn(
                        List.of(batch(50, STOP, CONTROL, -1), batch(51, STOP, TRANSACTIONAL_CONTROL, 9)), ID))
                .isEmpty();
    }

    @Test
    void aLogOfMarksAndMarkersHoldsNoRecord() {
        List<BatchHeader> marks = List.of(batch(50, STOP, TRANSACTIONAL_CONTROL, 9), batch(51, STOP, CONTROL, -1));
        assertThat(BridgeEffects.isControlUpTo(52, marks)).isTrue();
        assertThat(BridgeEffects.isControlUpTo(53, marks))
                .as("not read to the end")
                .isFalse();
        assertThat(BridgeEffects.isControlUpTo(52, List.of(batch(50, 3, (short) 0, -1), batch(51, STOP, CONTROL, -1))))
                .isFalse();
        assertThat(BridgeEffects.isControlUpTo(52, List.of())).isFalse();
    }

    @Test
    void aPartitionThatWasNeverWrittenToIsReportedAsSuchAfterAStop() {
        FakeBridge bridge = new FakeBridge();
        bridge.send(new Request.ResetMark(PARTITION.ref(ID), PARTITION.bridgeId(), STOP), Response.Marked.class)
                .join();
        ByteBuffer mark = ByteBuffer.wrap(FakeBatch.of(0, 1, STOP).bytes()).putShort(ATTRIBUTES, CONTROL);
        bridge.rule(request -> request instanceof Request.Read ? new Response.Records(1, 1, mark) : null);
        Event described = new BridgeEffects(bridge)
                .describeLog(PARTITION, new Effect.DescribeLog(ID))
                .join();
        assertThat(((Event.LogDescribed) described).log().controlOnly()).isTrue();
    }
}
