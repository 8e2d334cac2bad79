// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.node.dispatch;

import org.jspecify.annotations.NullMarked;
