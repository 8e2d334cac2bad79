// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import io.kmirrord.model.permission.Scope;
import io.kmirrord.statetopic.StateTopicConfig;
import java.util.Optional;
import java.util.Set;

/** The permissions of an authenticated caller on one cluster. For one thread; the methods block, and throw UNREACHABLE rather than guess. */
public interface Permissions extends AutoCloseable {
    /** Authenticates callers. Thread-safe. */
    @FunctionalInterface
    interface Source {
        /**
         * Connects as a caller.
         *
         * @param caller empty in an evaluation, which only a cluster without an authorizer admits
         * @throws CliException API_UNAUTHENTICATED, CANNOT_SERVE, UNREACHABLE
         */
        Permissions open(StateTopicConfig cluster, Optional<Credentials> caller);
    }

    /** Returns the topic name whose ACLs stand for those of a mirror. No such topic needs to exist. */
    static String resource(String mirror) {
        return Scope.MIRROR_ACL + mirror;
    }

    /** Returns whether the caller has ALTER on the cluster, with which it could grant itself anything else. */
    boolean isAdministrator();

    /** Returns the names on which the caller has DESCRIBE, whether or not the topics exist. */
    Set<String> describable(Set<String> topics);

    /** Returns the names on which the caller lacks ALTER, whether or not the topics exist. */
    Set<String> unalterable(Set<String> topics);

    default boolean mayAlter(Set<String> topics) {
        return unalterable(topics).isEmpty();
    }

    @Override
    void close();
}
