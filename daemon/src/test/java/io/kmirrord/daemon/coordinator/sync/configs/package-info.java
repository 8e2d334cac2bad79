// SPDX-License-Identifier: Apache-2.0
/** Tests of the sync of topic configs. */
@NullMarked
package io.kmirrord.daemon.coordinator.sync.configs;

import org.jspecify.annotations.NullMarked;
