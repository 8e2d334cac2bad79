// SPDX-License-Identifier: Apache-2.0
/** Checks that the guides match the code. */
@NullMarked
package io.kmirrord.it.docs;

import org.jspecify.annotations.NullMarked;
