// SPDX-License-Identifier: Apache-2.0
/** The admin API of {@code mirrorctl serve}: routes, permissions and repeatable requests. */
@NullMarked
package io.kmirrord.cli.server;

import org.jspecify.annotations.NullMarked;
