// SPDX-License-Identifier: Apache-2.0
/** Durable file writes. */
@NullMarked
package io.kmirrord.statetopic.files;

import org.jspecify.annotations.NullMarked;
