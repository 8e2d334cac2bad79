// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl migrate-mm2}: turns a configuration of MirrorMaker 2 into definitions of mirrors and source profiles.
 */
@NullMarked
package io.kmirrord.cli.mm2;

import org.jspecify.annotations.NullMarked;
