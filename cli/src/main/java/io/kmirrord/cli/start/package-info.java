// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl start}: has the coordinator start topics. */
@NullMarked
package io.kmirrord.cli.start;

import org.jspecify.annotations.NullMarked;
