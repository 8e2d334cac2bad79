// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.hold;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.shard.Calls;
import java.util.List;
import java.util.UUID;

/** The operations of the local bridge on holds. They block, and throw {@link io.kmirrord.daemon.shard.NoAnswerException}. */
interface HoldCalls {
    /** Returns the metadata offset at which the hold is in force. */
    long put(Request.PutHold request);

    Response.Holds describe(List<UUID> topicIds);

    static HoldCalls of(ControllerCalls bridge) {
        return new HoldCalls() {
            @Override
            public long put(Request.PutHold request) {
                return Calls.await(() -> bridge.putHold(request)).metadataOffset();
            }

            @Override
            public Response.Holds describe(List<UUID> topicIds) {
                return Calls.await(() -> bridge.describeHolds(topicIds));
            }
        };
    }
}
