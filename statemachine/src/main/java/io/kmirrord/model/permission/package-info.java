// SPDX-License-Identifier: Apache-2.0
/**
 * The table of Kafka permissions, {@link io.kmirrord.model.permission.Permission}, from which the security reference, generated
 * grants, checks and authorization errors derive. Values only.
 */
@NullMarked
package io.kmirrord.model.permission;

import org.jspecify.annotations.NullMarked;
