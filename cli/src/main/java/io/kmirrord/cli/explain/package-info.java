// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl explain}, and the catalogue of codes from which docs/reference/codes.md is generated. */
@NullMarked
package io.kmirrord.cli.explain;

import org.jspecify.annotations.NullMarked;
