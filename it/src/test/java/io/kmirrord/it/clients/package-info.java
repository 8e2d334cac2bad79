// SPDX-License-Identifier: Apache-2.0
/** Client libraries on mirrored topics, and running clients in a failover and a switchover. */
@NullMarked
package io.kmirrord.it.clients;

import org.jspecify.annotations.NullMarked;
