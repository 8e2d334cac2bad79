// SPDX-License-Identifier: Apache-2.0
/** Mirror definitions in a file under version control: parsing, printing, and reconciling a cluster with them. Pure. */
@NullMarked
package io.kmirrord.cli.definitions;

import org.jspecify.annotations.NullMarked;
