// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/**
 * Applies {@code acls.write.scope}. Only mirror topics are fenced, so a write permission that covers another topic takes effect on the
 * destination immediately. Immutable; pure.
 *
 * @param mirrored the topics that the destination mirrors from the mirror's source, stopped ones included
 * @param others the destination's other topics; empty if the setting does not restrict write permissions
 */
public record WriteScope(NavigableSet<String> mirrored, NavigableSet<String> others) {
    public static final WriteScope UNRESTRICTED = new WriteScope(new TreeSet<>(), new TreeSet<>());

    /** The prefix of Kafka's internal topics. */
    private static final String INTERNAL = "__";

    /**
     * Returns the scope of {@code acls.write.scope=mirrored}.
     *
     * @param listed the destination's topics
     * @param own the state topic and related topics
     */
    public static WriteScope of(Set<String> mirrored, Collection<String> listed, Collection<String> own) {
        NavigableSet<String> others = new TreeSet<>(listed);
        others.removeAll(mirrored);
        others.addAll(own);
        others.add(INTERNAL);
        return new WriteScope(new TreeSet<>(mirrored), others);
    }

    /** Returns the topics of a mirror and of the other mirrors of its source. Reads a view, on its thread. */
    public static Set<String> mirroredTopics(StateView view, String mirror) {
        Optional<String> source = view.mirror(mirror).map(RecordValue.Mirror::sourceClusterId);
        return view.mirrors().stream()
                .filter(name -> name.equals(mirror)
                        || (source.isPresent()
                                && source.equals(view.mirror(name).map(RecordValue.Mirror::sourceClusterId))))
                .flatMap(name -> view.topics(name).keySet().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether an ACL allows writes to a topic that is not mirrored. */
    public boolean isExceededBy(AclBinding acl) {
        AclOperation operation = acl.entry().operation();
        return acl.entry().permissionType() == AclPermissionType.ALLOW
                && (operation == AclOperation.WRITE || operation == AclOperation.ALL)
                && !TopicGrants.matching(acl.pattern(), others).isEmpty();
    }
}
