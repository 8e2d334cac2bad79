// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;

/** Bounds for raising a leader epoch: it can never be lowered again (hazards.md#corrupt-leader-epoch). Pure. */
final class EpochRules {
    static final int MAX_EPOCH = 1 << 30;
    static final int MAX_STEP = 1 << 21;

    private EpochRules() {}

    /**
     * Checks an increase from the current epoch.
     *
     * @throws BridgeException {@link ErrorCode#INVALID_REQUEST} naming the value and the limit
     */
    static void checkRaise(int partition, int present, int wanted) throws BridgeException {
        checkValue(wanted);
        if (wanted - present > MAX_STEP) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    present,
                    "leader epoch " + wanted + " for partition " + partition + " is " + (wanted - present) + " above "
                            + present + "; accepted: steps up to " + MAX_STEP
                            + ". An epoch that the source's metadata does not confirm indicates corruption");
        }
    }

    /** Checks that a value is a valid leader epoch, regardless of the current one. */
    static void checkValue(int epoch) throws BridgeException {
        if (epoch < 0 || epoch > MAX_EPOCH) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST, "leader epoch " + epoch + "; accepted: 0 to " + MAX_EPOCH);
        }
    }
}
