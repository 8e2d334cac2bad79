// SPDX-License-Identifier: Apache-2.0
@NullMarked
package io.kmirrord.cli.base.command;

import org.jspecify.annotations.NullMarked;
