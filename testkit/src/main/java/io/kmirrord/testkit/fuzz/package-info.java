// SPDX-License-Identifier: Apache-2.0
/** Damaged input for tests of everything that reads external data. */
@NullMarked
package io.kmirrord.testkit.fuzz;

import org.jspecify.annotations.NullMarked;
