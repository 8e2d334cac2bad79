// SPDX-License-Identifier: Apache-2.0
/**
 * Syncs topic configs: ConfigSync reads, ConfigPlan decides, ConfigWrites applies.
 *
 * <p>Threads: a round blocks its caller, usually kmirrord-sync-MIRROR. Plans are pure.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.configs;

import org.jspecify.annotations.NullMarked;
