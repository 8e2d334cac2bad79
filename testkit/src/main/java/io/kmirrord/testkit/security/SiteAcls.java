// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.security;

import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The ACLs of a secured site, from the product's table of permissions, for a mirror of all groups that may also sync ACLs. Immutable.
 *
 * @param prefixes of the topics that are mirrored
 */
public record SiteAcls(List<String> prefixes) {
    /** The topics of most tests. */
    public static final SiteAcls ORDERS = new SiteAcls(List.of("orders-"));

    public SiteAcls {
        prefixes = List.copyOf(prefixes);
    }

    /** Returns the ACLs with which a user, such as {@code kmirrord}, has these roles. */
    public List<AclBinding> of(String user, Role... roles) {
        Set<Feature> features = Feature.defaults();
        features.add(Feature.ACL_SYNC);
        List<String> patterns = prefixes.stream()
                .map(prefix -> prefix.replace(".", "\\.") + ".*")
                .toList();
        return bindings(user, Permission.grants(Scope.of(patterns, List.of(".*"), features), roles));
    }

    /** Returns one ACL for each operation of each grant. */
    public static List<AclBinding> bindings(String user, Collection<Grant> grants) {
        return AclCommands.parse(String.join(
                "\n",
                grants.stream()
                        .map(grant -> "acl " + grant.options("User:" + user))
                        .toList()));
    }

    /** Returns the ACLs of an application, which reads and writes the topics but cannot use the daemons' transactional ids. */
    public List<AclBinding> application(String user) {
        List<AclBinding> acls = new ArrayList<>();
        for (String prefix : prefixes) {
            ResourcePattern topics = new ResourcePattern(ResourceType.TOPIC, prefix, PatternType.PREFIXED);
            for (AclOperation operation : List.of(AclOperation.READ, AclOperation.WRITE)) {
                acls.add(new AclBinding(
                        topics, new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)));
            }
        }
        acls.addAll(AclCommands.parse("""
                acl --allow-principal User:app --operation Read --group '*'
                acl --allow-principal User:app --operation Write --transactional-id '*'
                acl --deny-principal User:app --operation All --resource-pattern-type prefixed --transactional-id kmirrord-
                """.replace("User:app", "User:" + user)));
        return acls;
    }
}
