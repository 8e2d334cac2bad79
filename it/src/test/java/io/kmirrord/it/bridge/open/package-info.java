// SPDX-License-Identifier: Apache-2.0
/** Edge cases of the storage bridge: shutdown, upgrades, missing and foreign agents, and failed disks. */
@NullMarked
package io.kmirrord.it.bridge.open;

import org.jspecify.annotations.NullMarked;
