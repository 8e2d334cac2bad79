// SPDX-License-Identifier: Apache-2.0
/**
 * Decisions as pure functions over values: epochs, where a log diverges from its source, which records may be truncated, where a consumer
 * group resumes, and when to retry.
 */
@NullMarked
package io.kmirrord.statemachine.decision;

import org.jspecify.annotations.NullMarked;
