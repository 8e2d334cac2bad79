// SPDX-License-Identifier: Apache-2.0
/** {@code mirrorctl end-drill}: discards the writes of a drill, and resumes replication. */
@NullMarked
package io.kmirrord.cli.drill;

import org.jspecify.annotations.NullMarked;
