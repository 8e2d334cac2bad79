// SPDX-License-Identifier: Apache-2.0
/** The permissions that a mirror needs on the source, revoked one at a time. */
@NullMarked
package io.kmirrord.it.permissions;

import org.jspecify.annotations.NullMarked;
