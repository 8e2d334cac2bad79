// SPDX-License-Identifier: Apache-2.0
/** Other client libraries on topics that were mirrored. */
@NullMarked
package io.kmirrord.it.clients;

import org.jspecify.annotations.NullMarked;
