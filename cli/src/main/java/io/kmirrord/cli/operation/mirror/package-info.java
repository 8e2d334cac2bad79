// SPDX-License-Identifier: Apache-2.0
/** Defines mirrors and reports their state. */
@NullMarked
package io.kmirrord.cli.operation.mirror;

import org.jspecify.annotations.NullMarked;
