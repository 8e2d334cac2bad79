// SPDX-License-Identifier: Apache-2.0
/** Tests that the source's ACLs are synced within a declared scope. */
@NullMarked
package io.kmirrord.it.acls;

import org.jspecify.annotations.NullMarked;
