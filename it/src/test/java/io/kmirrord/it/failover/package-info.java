// SPDX-License-Identifier: Apache-2.0
/** The guarantee of a stop: with or without the source, applications continue on the destination, and no record is lost or duplicated. */
@NullMarked
package io.kmirrord.it.failover;

import org.jspecify.annotations.NullMarked;
