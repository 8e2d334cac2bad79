// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.mirror;

import io.kmirrord.model.view.BridgeCondition;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Values of the state topic for tests, with defaults for the components that most tests ignore. Pure. */
public final class StateValues {
    private StateValues() {}

    /** Returns a desired state without offsets, a rewind or an offset gap. */
    public static RecordValue.MirrorTopic topic(
            @Nullable UUID topicId, Desired desired, boolean overwriteLocal, boolean confirmCut, long atMs) {
        return new RecordValue.MirrorTopic(topicId, desired, overwriteLocal, confirmCut, Map.of(), Map.of(), atMs);
    }

    /** Returns the heartbeat of a daemon that coordinates no mirror. */
    public static RecordValue.Heartbeat heartbeat(
            long beat,
            String host,
            String daemonVersion,
            boolean bridgeLinked,
            long atMs,
            String problem,
            @Nullable List<String> allowedAddresses,
            List<String> requests) {
        return new RecordValue.Heartbeat(
                beat,
                host,
                daemonVersion,
                bridgeLinked,
                atMs,
                problem,
                allowedAddresses,
                requests,
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Rehearsal.NONE,
                BridgeCondition.NONE,
                -1);
    }
}
