// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl list}, {@code describe}, {@code lag} and {@code history}: the state of mirrors. */
@NullMarked
package io.kmirrord.cli.status;

import org.jspecify.annotations.NullMarked;
