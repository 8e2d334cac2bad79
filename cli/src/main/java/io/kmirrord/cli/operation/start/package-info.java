// SPDX-License-Identifier: Apache-2.0
/** Starts topics. */
@NullMarked
package io.kmirrord.cli.operation.start;

import org.jspecify.annotations.NullMarked;
