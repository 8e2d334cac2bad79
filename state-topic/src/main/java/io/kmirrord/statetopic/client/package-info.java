// SPDX-License-Identifier: Apache-2.0
/** Opens clients of the state topic and the progress topic. */
@NullMarked
package io.kmirrord.statetopic.client;

import org.jspecify.annotations.NullMarked;
