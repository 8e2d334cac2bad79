// SPDX-License-Identifier: Apache-2.0
/**
 * Gives the jobs of a coordinator access to the source, the destination and the state topic.
 *
 * <p>Threads: none of its own. MirrorCalls and SourceCalls block the thread of the job.
 */
@NullMarked
package io.kmirrord.daemon.coordinator.job;

import org.jspecify.annotations.NullMarked;
