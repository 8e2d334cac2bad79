// SPDX-License-Identifier: Apache-2.0
/** The blocking Kafka client of the control plane, for the daemon and mirrorctl. */
@NullMarked
package io.kmirrord.statetopic.cluster;

import org.jspecify.annotations.NullMarked;
