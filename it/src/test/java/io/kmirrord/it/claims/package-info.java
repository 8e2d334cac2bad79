// SPDX-License-Identifier: Apache-2.0
/** A seeded randomized test of the claims that {@code mirrorctl} makes, with a checker that uses only ordinary Kafka clients. */
@NullMarked
package io.kmirrord.it.claims;

import org.jspecify.annotations.NullMarked;
