// SPDX-License-Identifier: Apache-2.0
/**
 * The table of Kafka permissions, {@link io.kmirrord.statemachine.permission.Permission}, from which the security reference, generated
 * grants, checks and authorization errors derive. Values only.
 */
@NullMarked
package io.kmirrord.statemachine.permission;

import org.jspecify.annotations.NullMarked;
