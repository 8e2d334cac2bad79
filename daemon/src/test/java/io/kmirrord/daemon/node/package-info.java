// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.daemon.node;

import org.jspecify.annotations.NullMarked;
