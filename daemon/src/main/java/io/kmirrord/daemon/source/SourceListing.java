// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.protocol.ClusterMetadata;

/**
 * Every topic that the source lets the daemon describe, with this host's policy for the source. Immutable.
 *
 * @param answer the source's response
 */
public record SourceListing(ClusterMetadata answer, SourcePolicy policy) {}
