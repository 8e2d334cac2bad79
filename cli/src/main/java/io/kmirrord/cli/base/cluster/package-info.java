// SPDX-License-Identifier: Apache-2.0
/** The commands' access to the destination: blocking calls over the state topic and the Admin client, with numbered errors. */
@NullMarked
package io.kmirrord.cli.base.cluster;

import org.jspecify.annotations.NullMarked;
