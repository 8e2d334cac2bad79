// SPDX-License-Identifier: Apache-2.0
/**
 * The reader of the text files that operators write, shared by the bridge, the daemon and {@code mirrorctl}. JDK only,
 * because it also runs inside brokers.
 */
@NullMarked
package io.kmirrord.bridge.files;

import org.jspecify.annotations.NullMarked;
