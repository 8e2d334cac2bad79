// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.acls.AclAnswer;
import io.kmirrord.daemon.coordinator.sync.acls.AclCaller;
import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.acls.ClusterAcls;
import io.kmirrord.daemon.coordinator.sync.acls.UserAnswer;
import io.kmirrord.daemon.threads.Calls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** ACLs and users of a cluster in memory. Thread-safe by one lock. */
public final class FakeAcls implements ClusterAcls {
    private final Set<AclBinding> acls = new HashSet<>();
    private final Set<String> users = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Map<AclBinding, AclRefusal> refused = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private String clusterId;
    private @Nullable AclRefusal unreadable;
    private @Nullable AclRefusal unreadableUsers;
    private @Nullable AclRefusal unalterable;
    private boolean mayAlter = true;
    private boolean allowsEveryone;
    private boolean ranges = true;
    private @Nullable RuntimeException failure;
    private Runnable asked = () -> {};

    public FakeAcls(String clusterId) {
        this.clusterId = clusterId;
    }

    /** Returns an ACL that allows reading a topic. */
    public static AclBinding read(String topic, String principal) {
        return acl(ResourceType.TOPIC, topic, principal, AclOperation.READ, AclPermissionType.ALLOW);
    }

    /** Returns an ACL with a literal pattern, for all hosts. */
    public static AclBinding acl(
            ResourceType type, String name, String principal, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, permission));
    }

    /** Adds ACLs, as an operator would. */
    public synchronized void put(AclBinding... some) {
        acls.addAll(List.of(some));
    }

    /** Removes ACLs, as an operator would. */
    public synchronized void take(AclBinding... some) {
        List.of(some).forEach(acls::remove);
    }

    /** Returns the current ACLs. */
    public synchronized Set<AclBinding> present() {
        return Set.copyOf(acls);
    }

    /** Creates topics. */
    public synchronized void topic(String... names) {
        topics.addAll(List.of(names));
    }

    @Override
    public synchronized Set<String> topics() {
        return Set.copyOf(topics);
    }

    /** Creates users. */
    public synchronized void user(String... names) {
        users.addAll(List.of(names));
    }

    public synchronized void clusterId(String id) {
        clusterId = id;
    }

    /** Rejects further requests to describe ACLs; null accepts them again. */
    public synchronized void refuse(@Nullable AclRefusal refusal) {
        unreadable = refusal;
    }

    /** Rejects further requests to describe users. */
    public synchronized void refuseUsers(AclRefusal refusal) {
        unreadableUsers = refusal;
    }

    /** Sets whether the cluster matches ACLs for address ranges. */
    public synchronized void matchesRanges(boolean matches) {
        ranges = matches;
    }

    /** Opens the resources that have no ACL. */
    public synchronized void allowEveryone() {
        allowsEveryone = true;
    }

    @Override
    public synchronized AclCaller caller() {
        return new AclCaller("User:kmirrord", allowsEveryone);
    }

    /** Sets whether the cluster reports that changes are allowed. */
    public synchronized void mayAlter(boolean may) {
        mayAlter = may;
    }

    /** Rejects all further changes; null accepts them again. */
    public synchronized void refuseChanges(@Nullable AclRefusal refusal) {
        unalterable = refusal;
    }

    /** Rejects further changes of one ACL. */
    public synchronized void refuseChange(AclBinding acl, AclRefusal refusal) {
        refused.put(acl, refusal);
    }

    /** Sets the exception that every request fails with; null for none. */
    public synchronized void fail(@Nullable RuntimeException reason) {
        failure = reason;
    }

    /** Sets an action that runs on each request for ACLs, after the response is built. */
    public synchronized void onRead(Runnable what) {
        asked = what;
    }

    /** The changes requested so far, in order, such as {@code + DENY User:a}. */
    public synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    @Override
    public synchronized AclAnswer read() {
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
        AclAnswer answer = unreadable == null
                ? new AclAnswer(clusterId, ranges, acls, null)
                : new AclAnswer(clusterId, ranges, null, unreadable);
        asked.run();
        return answer;
    }

    @Override
    public synchronized UserAnswer users() {
        return unreadableUsers == null ? new UserAnswer(users, null) : new UserAnswer(null, unreadableUsers);
    }

    @Override
    public synchronized boolean mayAlter() {
        return mayAlter;
    }

    @Override
    public synchronized Map<AclBinding, AclRefusal> add(List<AclBinding> some) {
        return change("+ ", some, acls::add);
    }

    @Override
    public synchronized Map<AclBinding, AclRefusal> remove(List<AclBinding> some) {
        return change("- ", some, acls::remove);
    }

    private Map<AclBinding, AclRefusal> change(String sign, List<AclBinding> some, Consumer<AclBinding> effect) {
        Map<AclBinding, AclRefusal> refusals = new HashMap<>();
        for (AclBinding acl : some) {
            changes.add(sign + acl.entry().permissionType() + " " + acl.entry().principal());
            AclRefusal refusal = unalterable == null ? refused.get(acl) : unalterable;
            if (refusal == null) {
                effect.accept(acl);
            } else {
                refusals.put(acl, refusal);
            }
        }
        return refusals;
    }
}
