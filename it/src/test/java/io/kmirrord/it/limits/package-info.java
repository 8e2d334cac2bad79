// SPDX-License-Identifier: Apache-2.0
/**
 * The guarantee that replication preserves the throughput of the destination's other clients, and fetches no faster than the operator
 * allows.
 */
@NullMarked
package io.kmirrord.it.limits;

import org.jspecify.annotations.NullMarked;
