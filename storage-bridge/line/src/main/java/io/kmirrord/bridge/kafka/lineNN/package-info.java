// SPDX-License-Identifier: Apache-2.0
/**
 * Adapter for one Kafka minor version. The build compiles this source once per minor version, after {@code storage-bridge/line/adapt.xml}
 * has filled in its number and metadata versions and applied the differences of older Kafka versions.
 */
@NullMarked
package io.kmirrord.bridge.kafka.lineNN;

import org.jspecify.annotations.NullMarked;
