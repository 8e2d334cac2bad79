// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.statemachine.view.RecordValue;
import java.util.List;
import java.util.Optional;

/**
 * A salvage to replay. Immutable.
 *
 * @param range empty for a whole log whose LMO is no longer recorded
 * @param earlier the same failback's earlier salvages of the partition; each offset is left to the first that has it, whatever its host
 * @param inferred neither the operator nor the history says that it is to be replayed; only the position of a stop does
 */
record SelectedSalvage(
        String id,
        RecordValue.Salvage salvage,
        Optional<LostRange> range,
        List<RecordValue.Salvage> earlier,
        boolean inferred) {
    boolean isInEarlier(long offset) {
        return !earlier.isEmpty()
                && earlier.stream().anyMatch(other -> offset >= other.fromOffset() && offset < other.endOffset());
    }
}
