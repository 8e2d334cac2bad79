// SPDX-License-Identifier: Apache-2.0
/** Sets and releases RPO limits. */
@NullMarked
package io.kmirrord.cli.operation.rpo;

import org.jspecify.annotations.NullMarked;
