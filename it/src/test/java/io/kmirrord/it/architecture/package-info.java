// SPDX-License-Identifier: Apache-2.0
/** Architecture rules that the modules' own dependencies cannot enforce. */
@NullMarked
package io.kmirrord.it.architecture;

import org.jspecify.annotations.NullMarked;
