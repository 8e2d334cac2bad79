// SPDX-License-Identifier: Apache-2.0
/** Edge cases of the storage bridge: shutdown, upgrades, missing and foreign agents, and failed disks. */
@NullMarked
package io.kmirrord.it.bridge.edgecases;

import org.jspecify.annotations.NullMarked;
