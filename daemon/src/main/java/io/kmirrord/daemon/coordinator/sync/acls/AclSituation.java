// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.statetopic.AclScope;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Input of a decision about a mirror's ACLs. Immutable.
 *
 * @param source all ACLs of the source
 * @param here all ACLs of the destination
 * @param memory the ACLs that this mirror added and has not removed, under any coordinator
 * @param ownTopics names of the state topic and related topics
 * @param policy this host's restrictions, regardless of the mirror's settings
 * @param rangesThere whether the source matches ACLs for ranges of addresses
 * @param rangesHere the same for the destination
 * @param writes the topics that a write permission may cover
 */
public record AclSituation(
        Set<AclBinding> source,
        Set<AclBinding> here,
        AclScope scope,
        AclMemory memory,
        Set<String> ownTopics,
        SourcePolicy policy,
        boolean rangesThere,
        boolean rangesHere,
        WriteScope writes) {
    public AclSituation {
        source = Set.copyOf(source);
        here = Set.copyOf(here);
        ownTopics = Set.copyOf(ownTopics);
    }

    /** Creates a situation in which both clusters match address ranges, and this host allows every ACL. */
    public AclSituation(
            Set<AclBinding> source, Set<AclBinding> here, AclScope scope, AclMemory memory, Set<String> ownTopics) {
        this(source, here, scope, memory, ownTopics, SourcePolicy.EVERYTHING, true, true, WriteScope.UNRESTRICTED);
    }
}
