// SPDX-License-Identifier: Apache-2.0
/** Tests of operations on real broker logs. They are in this module because they need a specific Kafka version. */
@NullMarked
package io.kmirrord.bridge.kafka.ops;

import org.jspecify.annotations.NullMarked;
