// SPDX-License-Identifier: Apache-2.0
/**
 * Adapter for one broker line. The build compiles this source once per line, after {@code storage-bridge/line/adapt.xml}
 * has filled in the line's number and metadata versions and applied the differences of older Kafka versions.
 */
@NullMarked
package io.kmirrord.bridge.kafka.lineNN;

import org.jspecify.annotations.NullMarked;
