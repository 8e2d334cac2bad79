// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl check}: the test of a source from every daemon, and the readiness report. */
@NullMarked
package io.kmirrord.cli.check;

import org.jspecify.annotations.NullMarked;
