// SPDX-License-Identifier: Apache-2.0
/** Waiting until every partition is in its desired state. Decisions are pure; only the waiter has a clock. */
@NullMarked
package io.kmirrord.cli.base.progress;

import org.jspecify.annotations.NullMarked;
