// SPDX-License-Identifier: Apache-2.0
/** Remote storage on either cluster. */
@NullMarked
package io.kmirrord.it.tiered;

import org.jspecify.annotations.NullMarked;
