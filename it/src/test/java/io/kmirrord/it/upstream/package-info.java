// SPDX-License-Identifier: Apache-2.0
/** Runs the tests of Apache Kafka itself, with and without the agent. */
@NullMarked
package io.kmirrord.it.upstream;

import org.jspecify.annotations.NullMarked;
