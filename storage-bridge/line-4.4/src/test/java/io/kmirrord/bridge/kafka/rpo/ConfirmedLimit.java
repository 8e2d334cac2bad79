// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Limit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Gives tests of other packages a partition that is open under an enforced limit. Stateless. */
public final class ConfirmedLimit {
    private ConfirmedLimit() {}

    /** Enforces a limit, and confirms the empty log of partition 0 for an hour. */
    public static void put(RpoGate gate, Uuid topicId, int leaderEpoch, long maxMs) {
        Limit limit = new Limit(1, Limit.Step.ENFORCED, maxMs, "west", "east", List.of("User:mirror"));
        gate.load(Map.of(Limit.CONFIG_PREFIX + topicId, limit.toText()), key -> topicId, new ArrayList<>());
        UUID id = new UUID(topicId.getMostSignificantBits(), topicId.getLeastSignificantBits());
        gate.confirm(
                new Confirmations("west", "east", List.of()),
                new ClientPrincipal("User:mirror", "User:mirror"),
                new Confirmations.Position(id, 0, 0, -1),
                new RpoGate.LeaderLog(leaderEpoch, gate.nowMs() + 3_600_000, false, 0, 0, () -> false));
    }
}
