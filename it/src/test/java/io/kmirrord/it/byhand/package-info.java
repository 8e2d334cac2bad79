// SPDX-License-Identifier: Apache-2.0
/** Manual changes on either cluster and their effects: each row of the table in the guide. */
@NullMarked
package io.kmirrord.it.byhand;

import org.jspecify.annotations.NullMarked;
