// SPDX-License-Identifier: Apache-2.0
/** Tests of the threads of a daemon. */
@NullMarked
package io.kmirrord.daemon.threads;

import org.jspecify.annotations.NullMarked;
