// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl state export} and {@code import}: a backup of the state topic. */
@NullMarked
package io.kmirrord.cli.state;

import org.jspecify.annotations.NullMarked;
