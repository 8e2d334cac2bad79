// SPDX-License-Identifier: Apache-2.0
/** The steps that all operations share. Operations return reports, and know neither the command line nor HTTP. */
@NullMarked
package io.kmirrord.cli.operation;

import org.jspecify.annotations.NullMarked;
