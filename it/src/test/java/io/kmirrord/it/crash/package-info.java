// SPDX-License-Identifier: Apache-2.0
/** After a daemon crashes between any two effects, the restarted daemon completes the work as if nothing had happened. */
@NullMarked
package io.kmirrord.it.crash;

import org.jspecify.annotations.NullMarked;
