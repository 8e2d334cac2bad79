// SPDX-License-Identifier: Apache-2.0
/** Decides which ACLs keep a topic from being more open than the topic whose records it has, for the daemon and mirrorctl. */
@NullMarked
package io.kmirrord.statetopic.access;

import org.jspecify.annotations.NullMarked;
