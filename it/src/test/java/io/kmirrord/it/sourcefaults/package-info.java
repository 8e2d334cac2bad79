// SPDX-License-Identifier: Apache-2.0
/** Whatever happens to the source, the mirror topic keeps its records, and the mirror reports the event. */
@NullMarked
package io.kmirrord.it.sourcefaults;

import org.jspecify.annotations.NullMarked;
