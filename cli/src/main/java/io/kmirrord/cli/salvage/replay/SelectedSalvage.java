// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.view.RecordValue;
import java.util.List;
import java.util.Optional;

/**
 * A salvage to replay. Immutable.
 *
 * @param range empty if only the operator can choose it: for a whole log whose LMO is no longer recorded, and the rewind of a drill
 * @param earlier ids of the same command's earlier salvages with some of its offsets; they are replayed first, because runs on two hosts
 *     would otherwise both deliver those records
 * @param inferred neither the operator, the manifest nor the history says that it is to be replayed; only the position of a stop does
 * @param testEpoch see {@link ReplayHistory#testEpoch}
 */
record SelectedSalvage(
        String id,
        RecordValue.Salvage salvage,
        Optional<LostRange> range,
        List<String> earlier,
        boolean inferred,
        int testEpoch) {}
