// SPDX-License-Identifier: Apache-2.0
/** Every mirrorctl command works as documented with a real daemon, even on the smallest destination. */
@NullMarked
package io.kmirrord.it.commands;

import org.jspecify.annotations.NullMarked;
