// SPDX-License-Identifier: Apache-2.0
/** Tests that unpack and inspect the packages as an operator gets them, and run their programs. */
@NullMarked
package io.kmirrord.deploy;

import org.jspecify.annotations.NullMarked;
