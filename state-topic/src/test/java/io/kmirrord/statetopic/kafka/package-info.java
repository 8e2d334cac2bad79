// SPDX-License-Identifier: Apache-2.0
/** Tests of Kafka's clients against test servers. */
@NullMarked
package io.kmirrord.statetopic.kafka;

import org.jspecify.annotations.NullMarked;
