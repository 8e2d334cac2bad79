// SPDX-License-Identifier: Apache-2.0
/** Settings of Kafka's clients, waiting for their responses, and interpretation of their errors. */
@NullMarked
package io.kmirrord.statetopic.kafka;

import org.jspecify.annotations.NullMarked;
