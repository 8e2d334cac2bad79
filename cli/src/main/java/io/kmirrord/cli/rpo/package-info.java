// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl rpo set} and {@code release}: enforced RPO limits. */
@NullMarked
package io.kmirrord.cli.rpo;

import org.jspecify.annotations.NullMarked;
