// SPDX-License-Identifier: Apache-2.0
/** Mirror topics that differ from the source are detected while records are being replicated. */
@NullMarked
package io.kmirrord.it.verify;

import org.jspecify.annotations.NullMarked;
