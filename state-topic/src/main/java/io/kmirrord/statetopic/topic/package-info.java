// SPDX-License-Identifier: Apache-2.0
/** Creates the topics, checks existing ones, and adds replicas when the cluster grows. */
@NullMarked
package io.kmirrord.statetopic.topic;

import org.jspecify.annotations.NullMarked;
