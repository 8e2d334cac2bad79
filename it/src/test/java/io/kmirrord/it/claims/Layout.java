// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.time.Duration;

/** The choices of a seed that a running cluster cannot change. Consecutive seeds with the same layout share their clusters. */
enum Layout {
    /** The discovery is slow enough that commands meet topics which have not been discovered yet. */
    ONE_TO_THREE(1, 3, Duration.ofSeconds(15)),
    THREE_TO_ONE(3, 1, Duration.ofSeconds(3)),
    ONE_TO_ONE(1, 1, Duration.ofSeconds(3)),
    /** East has tiered storage, and the older Kafka version for which the storage plugin is published. */
    ONE_TO_TIERED(1, 1, Duration.ofSeconds(3)),
    /** For the seeds with a cluster operator: a minimum ISR of 2, and two log directories per broker. */
    THREE_TO_THREE(3, 3, Duration.ofSeconds(3));

    final int westBrokers;
    final int eastBrokers;
    final Duration discovery;

    Layout(int westBrokers, int eastBrokers, Duration discovery) {
        this.westBrokers = westBrokers;
        this.eastBrokers = eastBrokers;
        this.discovery = discovery;
    }
}
