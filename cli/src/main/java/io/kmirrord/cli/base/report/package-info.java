// SPDX-License-Identifier: Apache-2.0
/** The shared parts of reports, which are records that print as text or JSON. Pure. */
@NullMarked
package io.kmirrord.cli.base.report;

import org.jspecify.annotations.NullMarked;
