// SPDX-License-Identifier: Apache-2.0
/** Tests of the blocking client. */
@NullMarked
package io.kmirrord.statetopic.cluster;

import org.jspecify.annotations.NullMarked;
