// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.salvage.replay;

import org.jspecify.annotations.NullMarked;
