// SPDX-License-Identifier: Apache-2.0
/**
 * Tracks the topics, leaders and topic configs of a source cluster, and provides its Admin client.
 *
 * <p>Threads: SourceWatcher runs on kmirrord-node; its views are immutable. kmirrord-io-1 creates the Admin client.
 */
@NullMarked
package io.kmirrord.daemon.source;

import org.jspecify.annotations.NullMarked;
