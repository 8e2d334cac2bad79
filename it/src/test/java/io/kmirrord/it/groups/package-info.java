// SPDX-License-Identifier: Apache-2.0
/** The guarantee for consumers: they continue on the destination from their offsets on the source. */
@NullMarked
package io.kmirrord.it.groups;

import org.jspecify.annotations.NullMarked;
