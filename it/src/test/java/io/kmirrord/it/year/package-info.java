// SPDX-License-Identifier: Apache-2.0
/** The accelerated year: routine operations on processes that are never restarted, and the resources that they use. */
@NullMarked
package io.kmirrord.it.year;

import org.jspecify.annotations.NullMarked;
