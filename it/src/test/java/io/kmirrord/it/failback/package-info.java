// SPDX-License-Identifier: Apache-2.0
/**
 * The guarantee of a failback: the former source becomes equal again by replicating only the difference, and no record is removed without a
 * salvage.
 */
@NullMarked
package io.kmirrord.it.failback;

import org.jspecify.annotations.NullMarked;
