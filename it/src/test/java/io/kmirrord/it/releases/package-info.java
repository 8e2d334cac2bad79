// SPDX-License-Identifier: Apache-2.0
/** The interfaces and stored data of earlier releases, checked against this build without a broker. */
@NullMarked
package io.kmirrord.it.releases;

import org.jspecify.annotations.NullMarked;
