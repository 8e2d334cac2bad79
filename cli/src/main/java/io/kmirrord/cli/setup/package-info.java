// SPDX-License-Identifier: Apache-2.0
/**
 * {@code mirrorctl setup}: reads two clusters that need not run kmirrord yet, and writes the files that prepare them. Only
 * {@link io.kmirrord.cli.setup.ClusterSurvey} connects to a cluster, and it only reads.
 */
@NullMarked
package io.kmirrord.cli.setup;

import org.jspecify.annotations.NullMarked;
