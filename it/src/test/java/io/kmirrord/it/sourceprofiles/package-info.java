// SPDX-License-Identifier: Apache-2.0
/** Sources that require authentication and TLS, configured through the source profiles on the daemons' hosts. */
@NullMarked
package io.kmirrord.it.sourceprofiles;

import org.jspecify.annotations.NullMarked;
