// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.failover;

import org.jspecify.annotations.NullMarked;
