// SPDX-License-Identifier: Apache-2.0
/** The products of docs/applications/applications.md, in child processes whose jars are resolved at run time. */
@NullMarked
package io.kmirrord.it.applications;

import org.jspecify.annotations.NullMarked;
