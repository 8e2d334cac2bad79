// SPDX-License-Identifier: Apache-2.0
/**
 * Checks equality in two ways: replicas batch by batch from their log directories ({@link LogComparison}), and clusters record by record
 * through the Kafka protocol ({@link ClusterComparison}). Both return data and never assert, so that tests, the demo and tools can share
 * them. Correctness matters more than performance in this package, so it has its own batch reader, which shares no code with the code under
 * test.
 */
@NullMarked
package io.kmirrord.testkit.compare;

import org.jspecify.annotations.NullMarked;
