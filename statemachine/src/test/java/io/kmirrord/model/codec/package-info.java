// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.model.codec;

import org.jspecify.annotations.NullMarked;
