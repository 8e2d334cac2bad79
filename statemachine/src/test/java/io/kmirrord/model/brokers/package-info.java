// SPDX-License-Identifier: Apache-2.0
/** Tests of the comparison of broker settings. */
@NullMarked
package io.kmirrord.model.brokers;

import org.jspecify.annotations.NullMarked;
