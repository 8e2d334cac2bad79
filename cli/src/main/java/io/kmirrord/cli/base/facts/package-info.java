// SPDX-License-Identifier: Apache-2.0
/** Facts for operators that are derived from the view. Pure. */
@NullMarked
package io.kmirrord.cli.base.facts;

import org.jspecify.annotations.NullMarked;
