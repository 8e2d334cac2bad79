// SPDX-License-Identifier: Apache-2.0
/** Derives which cluster is active for a topic, and whether it has a standby, from the state topics of both clusters. Pure. */
@NullMarked
package io.kmirrord.model.stage;

import org.jspecify.annotations.NullMarked;
