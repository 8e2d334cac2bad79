// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl sync} and {@code diff}: the sync of groups, configs and ACLs, and their comparison with the source.
 */
@NullMarked
package io.kmirrord.cli.sync;

import org.jspecify.annotations.NullMarked;
