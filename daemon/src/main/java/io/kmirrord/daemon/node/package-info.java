// SPDX-License-Identifier: Apache-2.0
/**
 * Provides the services and the status of one node, whichever partitions it leads.
 *
 * <p>Threads: kmirrord-node collects the status. Each service below names its own.
 */
@NullMarked
package io.kmirrord.daemon.node;

import org.jspecify.annotations.NullMarked;
