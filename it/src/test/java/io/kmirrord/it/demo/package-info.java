// SPDX-License-Identifier: Apache-2.0
/** A new user's first two commands: the demo proves equality and leaves nothing running; the sandbox runs until it is stopped. */
@NullMarked
package io.kmirrord.it.demo;

import org.jspecify.annotations.NullMarked;
