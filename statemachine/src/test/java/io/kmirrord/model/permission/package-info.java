// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.model.permission;

import org.jspecify.annotations.NullMarked;
