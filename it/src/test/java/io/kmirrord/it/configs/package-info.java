// SPDX-License-Identifier: Apache-2.0
/** Topics on the destination have the same configs as on the source. */
@NullMarked
package io.kmirrord.it.configs;

import org.jspecify.annotations.NullMarked;
