// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.source.profile.SourcePolicy;

/**
 * The ACLs of a source, and which of them this host allows to be changed on the destination. Immutable.
 *
 * @param policy of the source's profile
 */
public record SourceAcls(ClusterAcls acls, SourcePolicy policy) {}
