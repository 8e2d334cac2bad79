// SPDX-License-Identifier: Apache-2.0
/**
 * Stores the records that truncations remove in files on this host, and lists these files in the state topic.
 *
 * <p>Threads: salvages are written on kmirrord-salvage; other file access blocks on kmirrord-file. The inventory runs on kmirrord-node.
 */
@NullMarked
package io.kmirrord.daemon.datapath.salvage;

import org.jspecify.annotations.NullMarked;
