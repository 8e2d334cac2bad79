// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reports on a side that could not be read. Pure. */
public final class UnreadTexts {
    /** The maximum number of names in one message. */
    private static final int SHOWN = 20;

    private UnreadTexts() {}

    /** For a whole subject. */
    public static Unread of(Subject subject, Side side, Throwable problem) {
        String where = "cannot be read on the " + side + ": ";
        if (problem instanceof UnsupportedVersionException) {
            return new Unread(
                    subject,
                    side,
                    where + "its Kafka version does not support the request" + since(subject),
                    "omit the subject with --only, or upgrade that cluster");
        }
        if (problem instanceof AuthorizationException) {
            return new Unread(subject, side, where + Problems.text(problem), grant(subject, side, List.of()));
        }
        if (Problems.isConnectionLimit(problem)) {
            return new Unread(
                    subject,
                    side,
                    where + Problems.text(problem),
                    "retry: that cluster limits the rate of new connections");
        }
        if (problem instanceof AuthenticationException) {
            return new Unread(
                    subject, side, where + Problems.text(problem), "correct the credentials of " + principal(side));
        }
        if (problem instanceof TimeoutException || problem instanceof org.apache.kafka.common.errors.TimeoutException) {
            return new Unread(
                    subject, side, where + "the request timed out", "check that cluster's brokers, then retry");
        }
        return new Unread(
                subject,
                side,
                where + Problems.text(problem),
                "look up the error in that cluster's broker logs, then retry");
    }

    /** For the ACLs of a side. */
    public static Unread of(Side side, AclRefusal refusal) {
        String where = "cannot be read on the " + side + ": ";
        return switch (refusal.kind()) {
            case DENIED -> new Unread(Subject.ACLS, side, where + refusal.text(), grant(Subject.ACLS, side, List.of()));
            case NO_AUTHORIZER ->
                new Unread(
                        Subject.ACLS,
                        side,
                        where + "it has no authorizer and therefore no ACLs, while the other cluster has ACLs",
                        "omit the subject with --only, or set authorizer.class.name on that cluster");
            default ->
                new Unread(
                        Subject.ACLS,
                        side,
                        where + refusal.text(),
                        "omit the subject with --only, or look up the error in that cluster's broker logs");
        };
    }

    /** For the items of a subject that a principal may not read. */
    public static Unread denied(Subject subject, Side side, Collection<String> names, String why) {
        return new Unread(
                subject,
                side,
                "those of " + shown(names) + " cannot be read on the " + side + ": " + why,
                grant(subject, side, names));
    }

    /** Returns names in order; beyond a limit, only their number. */
    static String shown(Collection<String> names) {
        return NameList.sorted(names, SHOWN).text();
    }

    private static String since(Subject subject) {
        return switch (subject) {
            case QUOTAS -> ", which requires Kafka 2.6";
            case USERS -> ", which requires Kafka 2.7, or 3.5 with KRaft";
            case TOPICS, CONFIGS, GROUPS, ACLS -> "";
        };
    }

    private static String grant(Subject subject, Side side, Collection<String> names) {
        return switch (subject) {
            case TOPICS -> Permission.DESCRIBE_TOPICS.onAll(names).advice(role(side));
            case CONFIGS -> Permission.DESCRIBE_TOPIC_CONFIGS.onAll(names).advice(role(side));
            case GROUPS -> Permission.DESCRIBE_GROUPS.onAll(names).advice(role(side));
            case QUOTAS -> Permission.DESCRIBE_CLUSTER_CONFIGS.onCluster().advice(role(side));
            case ACLS, USERS -> Permission.DESCRIBE_CLUSTER.onCluster().advice(role(side));
        };
    }

    static Role role(Side side) {
        return side == Side.SOURCE ? Role.MIRROR : Role.DAEMON;
    }

    static String principal(Side side) {
        return side == Side.SOURCE ? "the mirror's principal on the source" : "the daemons' principal";
    }
}
