// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon;

import org.jspecify.annotations.NullMarked;
