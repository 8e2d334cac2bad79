// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.switchover;

import org.jspecify.annotations.NullMarked;
