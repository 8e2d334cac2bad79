// SPDX-License-Identifier: Apache-2.0
/** A standby behind firewalls, and what it reports about a source that is slow, rejects it or is lost. */
@NullMarked
package io.kmirrord.it.network;

import org.jspecify.annotations.NullMarked;
