// SPDX-License-Identifier: Apache-2.0
/** Enforces RPO limits on the leaders of a source. It runs on the threads of its callers, and never waits. */
@NullMarked
package io.kmirrord.bridge.kafka.rpo;

import org.jspecify.annotations.NullMarked;
