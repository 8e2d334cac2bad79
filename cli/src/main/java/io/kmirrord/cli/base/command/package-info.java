// SPDX-License-Identifier: Apache-2.0
/** The command line that all commands share: cluster options, confirmations and printing. */
@NullMarked
package io.kmirrord.cli.base.command;

import org.jspecify.annotations.NullMarked;
