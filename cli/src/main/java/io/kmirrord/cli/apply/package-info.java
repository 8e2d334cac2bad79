// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl apply} and {@code export}: mirror definitions in a file under version control. */
@NullMarked
package io.kmirrord.cli.apply;

import org.jspecify.annotations.NullMarked;
