// SPDX-License-Identifier: Apache-2.0
/** RPO limits as a source stores them, and their effects on the other commands. Pure. */
@NullMarked
package io.kmirrord.cli.base.rpo;

import org.jspecify.annotations.NullMarked;
