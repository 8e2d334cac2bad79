// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.access.AclIndex;
import io.kmirrord.statetopic.access.OwnPrincipals;
import io.kmirrord.statetopic.access.Restriction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;

/**
 * The ACLs of this daemon's cluster, and whether the daemon can add to them. Immutable.
 *
 * @param site as if every topic were open, if the ACLs cannot be read
 * @param mayAlter false if they cannot be read
 */
public record LocalAccess(ClusterAcls cluster, AclAnswer answer, Restriction.Site site, boolean mayAlter) {

    /** Reads the cluster; blocks. */
    public static LocalAccess read(ClusterAcls cluster, String stateTopic, String progressTopic) {
        AclAnswer answer = Calls.explained("cannot read the destination's ACLs", cluster::read);
        Set<AclBinding> acls = answer.acls();
        if (acls == null) {
            Restriction.Site open = new Restriction.Site(new AclIndex(List.of()), true, new OwnPrincipals(Map.of()));
            return new LocalAccess(cluster, answer, open, false);
        }
        AclIndex index = new AclIndex(acls);
        AclCaller caller = Calls.explained("the storage bridge did not report the daemons' principal", cluster::caller);
        OwnPrincipals principals = OwnPrincipals.of(index, stateTopic, progressTopic, caller.principal());
        return new LocalAccess(
                cluster, answer, new Restriction.Site(index, caller.allowsEveryone(), principals), cluster.mayAlter());
    }

    /** Returns whether it is known who can read the topics. */
    public boolean isKnown() {
        AclRefusal refusal = answer.refusal();
        return refusal == null || refusal.kind() == AclRefusal.Kind.NO_AUTHORIZER;
    }

    /** Returns why the daemons do not add a restriction, and how an administrator does. */
    public String remedy(Restriction restriction, String servers) {
        AclRefusal refusal = answer.refusal();
        if (refusal == null) {
            return (mayAlter
                            ? "a first ACL could lock out its present clients, so grant them access, and "
                            : "the daemons may not add ACLs, so ")
                    + restriction.advice(servers);
        }
        return switch (refusal.kind()) {
            case NO_AUTHORIZER -> "the destination has no authorizer, so set authorizer.class.name on it";
            case DENIED ->
                "the daemons may not read the ACLs, so "
                        + Permission.DESCRIBE_CLUSTER.onCluster().advice(Role.DAEMON);
            case UNSUPPORTED, INVALID -> "the destination's authorizer does not list ACLs: " + refusal.text();
        };
    }

    /** Adds the ACLs of restrictions; blocks. Returns the rejected ones. */
    public Map<AclBinding, AclRefusal> add(List<Restriction> restrictions) {
        List<AclBinding> acls =
                restrictions.stream().flatMap(one -> one.acls().stream()).toList();
        return acls.isEmpty() ? Map.of() : Calls.explained("cannot add ACLs", () -> cluster.add(acls));
    }

    /** Returns why the ACLs of a topic were rejected. */
    public static Optional<String> rejection(Restriction restriction, Map<AclBinding, AclRefusal> rejected) {
        return restriction.acls().stream()
                .filter(rejected::containsKey)
                .findFirst()
                .flatMap(acl -> Optional.ofNullable(rejected.get(acl))
                        .map(why -> "the ACL '" + AclTexts.of(acl) + "' was rejected: " + why.text()));
    }
}
