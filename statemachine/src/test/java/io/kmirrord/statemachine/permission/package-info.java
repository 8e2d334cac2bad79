// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.statemachine.permission;

import org.jspecify.annotations.NullMarked;
