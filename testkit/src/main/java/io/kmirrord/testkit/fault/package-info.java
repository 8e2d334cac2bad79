// SPDX-License-Identifier: Apache-2.0
/**
 * An unreliable network for tests: {@link FaultLink} sits between clients and a server, and delays, throttles or drops their traffic, or
 * closes or resets their connections. To put it between Kafka clients and a broker, open the link first and let the broker advertise the
 * link's address: clients use the addresses in the metadata, not their bootstrap address.
 */
@NullMarked
package io.kmirrord.testkit.fault;

import org.jspecify.annotations.NullMarked;
