// SPDX-License-Identifier: Apache-2.0
/** The parts that several features of mirrorctl share. They depend on no feature. */
@NullMarked
package io.kmirrord.cli.base;

import org.jspecify.annotations.NullMarked;
