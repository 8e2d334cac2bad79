// SPDX-License-Identifier: Apache-2.0
/** What earlier releases promised and stored, checked against this build without a broker. */
@NullMarked
package io.kmirrord.it.releases;

import org.jspecify.annotations.NullMarked;
