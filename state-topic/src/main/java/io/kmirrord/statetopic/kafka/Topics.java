// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import java.util.UUID;
import org.apache.kafka.common.Uuid;

/** Converts topic ids. Stateless. */
public final class Topics {
    private Topics() {}

    /** Returns an id as it is written to the state topic. */
    public static UUID id(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
