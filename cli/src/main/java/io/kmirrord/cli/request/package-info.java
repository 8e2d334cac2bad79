// SPDX-License-Identifier: Apache-2.0
/** The requests that the command line and the admin API share. Each declares its options, validates them, and calls its operation. */
@NullMarked
package io.kmirrord.cli.request;

import org.jspecify.annotations.NullMarked;
