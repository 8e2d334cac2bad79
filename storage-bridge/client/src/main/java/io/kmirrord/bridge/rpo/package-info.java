// SPDX-License-Identifier: Apache-2.0
/** The stored form of an RPO limit, and the confirmations that a destination sends to its source. */
@NullMarked
package io.kmirrord.bridge.rpo;

import org.jspecify.annotations.NullMarked;
