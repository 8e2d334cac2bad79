// SPDX-License-Identifier: Apache-2.0
/** Tests the permissions of a client on a cluster, without changing anything. */
@NullMarked
package io.kmirrord.statetopic.permission;

import org.jspecify.annotations.NullMarked;
