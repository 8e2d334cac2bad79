// SPDX-License-Identifier: Apache-2.0
/**
 * Reads source profiles: files on this host with the address, credentials and allowed topics of a source.
 *
 * <p>Threads: none of its own. Reading a profile blocks the caller.
 */
@NullMarked
package io.kmirrord.daemon.source.profile;

import org.jspecify.annotations.NullMarked;
