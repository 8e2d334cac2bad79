// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl create}, {@code config} and {@code delete}: the definition of a mirror. */
@NullMarked
package io.kmirrord.cli.mirror;

import org.jspecify.annotations.NullMarked;
