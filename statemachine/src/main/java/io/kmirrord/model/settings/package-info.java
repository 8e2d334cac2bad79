// SPDX-License-Identifier: Apache-2.0
/** Typed settings parsed from text, with the same checks for writers and readers. Pure. */
@NullMarked
package io.kmirrord.model.settings;

import org.jspecify.annotations.NullMarked;
