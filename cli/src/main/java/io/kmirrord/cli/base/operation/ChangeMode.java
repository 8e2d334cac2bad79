// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import java.time.Duration;

/**
 * The options that all changes have. Immutable.
 *
 * @param timeout of each wait
 * @param waits whether to wait for the partitions after the desired state is written
 * @param outwaitsTruncations whether the wait for the partitions is extended while Kafka truncates one
 */
public record ChangeMode(Duration timeout, boolean waits, boolean dryRun, boolean outwaitsTruncations) {
    public static final ChangeMode DEFAULT = new ChangeMode(Duration.ofSeconds(60), true, false, false);

    public static ChangeMode dryRun(Duration timeout) {
        return new ChangeMode(timeout, true, true, false);
    }
}
