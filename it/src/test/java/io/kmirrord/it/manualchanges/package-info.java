// SPDX-License-Identifier: Apache-2.0
/** Manual changes on either cluster, and their effects as the manual lists them. */
@NullMarked
package io.kmirrord.it.manualchanges;

import org.jspecify.annotations.NullMarked;
