// SPDX-License-Identifier: Apache-2.0
/** The shared parts of plans, which decide from the view what a changing command writes. Pure. */
@NullMarked
package io.kmirrord.cli.base.plan;

import org.jspecify.annotations.NullMarked;
