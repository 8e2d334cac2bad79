// SPDX-License-Identifier: Apache-2.0
/** The view: one thread reads the topic, serves queries and evaluates the topic's health. */
@NullMarked
package io.kmirrord.statetopic.reader;

import org.jspecify.annotations.NullMarked;
