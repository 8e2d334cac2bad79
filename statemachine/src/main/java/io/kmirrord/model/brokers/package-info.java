// SPDX-License-Identifier: Apache-2.0
/** Classifies Kafka's broker configs and features, and finds those that would make a source's applications fail on the destination. Pure. */
@NullMarked
package io.kmirrord.model.brokers;

import org.jspecify.annotations.NullMarked;
