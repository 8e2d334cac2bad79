// SPDX-License-Identifier: Apache-2.0
/** The steps that several commands share. Steps return reports, and know neither the command line nor HTTP. */
@NullMarked
package io.kmirrord.cli.base.operation;

import org.jspecify.annotations.NullMarked;
