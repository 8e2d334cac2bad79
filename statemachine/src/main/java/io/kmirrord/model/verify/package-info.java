// SPDX-License-Identifier: Apache-2.0
/** Results of comparing mirror partitions with their source, batch by batch, as the daemons record them. Values only. */
@NullMarked
package io.kmirrord.model.verify;

import org.jspecify.annotations.NullMarked;
