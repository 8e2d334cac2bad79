// SPDX-License-Identifier: Apache-2.0
/** Tests the hooks of the storage bridge on real brokers, from the perspective of clients and operators. */
@NullMarked
package io.kmirrord.it.bridge.hooks;

import org.jspecify.annotations.NullMarked;
