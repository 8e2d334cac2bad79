// SPDX-License-Identifier: Apache-2.0
/** Throughput, cost and latency of kmirrord, MirrorMaker 2 and a Kafka follower on the same data. */
@NullMarked
package io.kmirrord.lab.bench;

import org.jspecify.annotations.NullMarked;
