// SPDX-License-Identifier: Apache-2.0
/** RPO limits: what a source stores, and what they mean for the other commands. Pure. */
@NullMarked
package io.kmirrord.cli.rpo;

import org.jspecify.annotations.NullMarked;
