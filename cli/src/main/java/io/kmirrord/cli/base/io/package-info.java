// SPDX-License-Identifier: Apache-2.0
/** Input and output of all commands: errors with exit codes, tables, JSON, durations and prompts. */
@NullMarked
package io.kmirrord.cli.base.io;

import org.jspecify.annotations.NullMarked;
