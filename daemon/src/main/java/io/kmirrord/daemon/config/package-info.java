// SPDX-License-Identifier: Apache-2.0
/**
 * Reads the properties file into immutable records, and reports all its problems together.
 *
 * <p>Threads: none of its own. ConfigFile blocks the caller while it reads; the rest is pure.
 */
@NullMarked
package io.kmirrord.daemon.config;

import org.jspecify.annotations.NullMarked;
