// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.size;

import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressWriter;
import java.util.List;

/** Discards progress updates. */
final class NoProgress implements ProgressWriter {
    @Override
    public void write(int nodeId, List<PartitionProgress> snapshot) {}

    @Override
    public void close() {}
}
