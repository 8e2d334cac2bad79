// SPDX-License-Identifier: Apache-2.0
/** Tests the replication of more partitions than a test machine can host: the source is simulated, behind a real socket. */
@NullMarked
package io.kmirrord.daemon.size;

import org.jspecify.annotations.NullMarked;
