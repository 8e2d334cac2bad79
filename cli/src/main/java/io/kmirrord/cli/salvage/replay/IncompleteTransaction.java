// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies, in every partition, a transaction of which a replay may leave records out. With transaction version 2, each transaction of a
 * producer has its own epoch. With version 1, all share one, and cannot be told apart. Immutable.
 *
 * @param epoch the producer epoch of its marker if {@code marked}, and otherwise of its records; -1 if the salvage has neither
 */
record IncompleteTransaction(long producerId, int epoch, boolean marked) {
    private static final Pattern DETAIL =
            Pattern.compile("transaction\\.([0-9]{1,18})\\.(-?[0-9]{1,5})\\.(marker|records)");

    /** Returns its key among the details of a history entry, from which the runs on other hosts read it. */
    String detail() {
        return "transaction." + producerId + "." + epoch + (marked ? ".marker" : ".records");
    }

    static Optional<IncompleteTransaction> parse(String detail) {
        return Optional.of(DETAIL.matcher(detail))
                .filter(Matcher::matches)
                .map(found -> new IncompleteTransaction(
                        Long.parseLong(found.group(1)),
                        Integer.parseInt(found.group(2)),
                        found.group(3).equals("marker")));
    }

    /** Returns whether a committed transaction of the same producer may be this one. */
    boolean mayBe(int recordsEpoch, int markerEpoch) {
        return epoch < 0 || epoch == (marked ? markerEpoch : recordsEpoch);
    }
}
