// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.node.rescue;

import org.jspecify.annotations.NullMarked;
