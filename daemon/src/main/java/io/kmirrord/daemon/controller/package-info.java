// SPDX-License-Identifier: Apache-2.0
/**
 * Sends operations to the active controller through the local bridge, and drains old producer ids from brokers.
 *
 * <p>Threads: calls return futures and do not block. A drain blocks on kmirrord-producer-ids.
 */
@NullMarked
package io.kmirrord.daemon.controller;

import org.jspecify.annotations.NullMarked;
