// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.model.stage;

import org.jspecify.annotations.NullMarked;
