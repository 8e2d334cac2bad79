// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The operations of the local bridge on holds. They block, and throw {@link io.kmirrord.daemon.threads.NoAnswerException}. */
interface HoldCalls {
    /** Returns the metadata offset at which the hold is in force. */
    long put(Request.PutHold request);

    Response.Holds describe(List<UUID> topicIds);

    /** Returns the listeners and principals whose clients a switchover has moved. */
    List<String> moved();

    /** Returns once this broker has applied all metadata that the controller had at the call. */
    default void catchUp() {
        long offset = put(new Request.PutHold(List.of(), new Hold(0, Hold.Step.RELEASED, 0, "", ""), List.of(), false));
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
        while (describe(List.of()).viewOffset() < offset) {
            if (System.nanoTime() - endNs > 0) {
                throw new NoAnswerException("the broker has not applied metadata offset " + offset + " yet");
            }
            Calls.pause(Duration.ofMillis(50));
        }
    }

    static HoldCalls of(ControllerCalls bridge) {
        return new HoldCalls() {
            @Override
            public long put(Request.PutHold request) {
                return Calls.await(() -> bridge.putHold(request)).metadataOffset();
            }

            @Override
            public List<String> moved() {
                return Calls.await(bridge::describeMove).clients();
            }

            @Override
            public Response.Holds describe(List<UUID> topicIds) {
                return Calls.await(() -> bridge.describeHolds(topicIds));
            }
        };
    }
}
