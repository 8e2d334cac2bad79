// SPDX-License-Identifier: Apache-2.0
/** Enforced RPO limits on real brokers. */
@NullMarked
package io.kmirrord.it.rpo;

import org.jspecify.annotations.NullMarked;
