// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import org.jspecify.annotations.Nullable;

/**
 * A record of {@code __mirror_state}. Immutable.
 *
 * @param value null for a tombstone
 */
public record StateRecord(RecordKey key, @Nullable RecordValue value) {

    /**
     * Returns this.
     *
     * @throws IllegalArgumentException if the value does not match the key's type
     */
    public StateRecord checked() {
        if (value != null && !RecordTypes.of(key).isInstance(value)) {
            throw new IllegalArgumentException("value " + value.getClass().getSimpleName() + " for key " + key
                    + "; accepted: " + RecordTypes.of(key).getSimpleName());
        }
        if (key instanceof RecordKey.MirrorPartitionState own
                && value instanceof RecordValue.MirrorPartitionState it
                && (own.generation() != it.state().id().generation()
                        || own.leaderEpoch() != it.state().id().leaderEpoch())) {
            throw new IllegalArgumentException(
                    "a state of " + it.state().id() + " for key " + key + "; accepted: one of the same leadership");
        }
        return this;
    }
}
