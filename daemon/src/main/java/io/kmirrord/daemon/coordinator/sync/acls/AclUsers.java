// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/**
 * Finds the principals of synced ACLs that cannot authenticate on the destination. Only users with SCRAM credentials can be listed: brokers
 * do not know the certificates, tickets and tokens of other users. Pure.
 */
final class AclUsers {
    private static final String USER = "User:";

    private AclUsers() {}

    static List<Skipped> notes(Set<AclBinding> wanted, UserAnswer source, UserAnswer here) {
        List<Skipped> notes = new ArrayList<>();
        unreadable(true, source, notes);
        unreadable(false, here, notes);
        Set<String> local = here.users();
        if (local != null) {
            principals(wanted).stream()
                    .filter(user -> isUnknown(user, source.users(), local))
                    .forEach(user -> notes.add(AclNotes.unknownPrincipal(USER + user)));
        }
        return notes;
    }

    private static void unreadable(boolean atSource, UserAnswer answer, List<Skipped> notes) {
        AclRefusal refusal = answer.refusal();
        if (refusal != null && refusal.kind() == AclRefusal.Kind.DENIED) {
            notes.add(AclNotes.usersUnreadable(atSource, refusal.text()));
        }
    }

    private static Set<String> principals(Set<AclBinding> wanted) {
        Set<String> users = new TreeSet<>();
        wanted.forEach(acl -> {
            String principal = acl.entry().principal();
            if (principal.startsWith(USER) && !principal.equals(USER + "*")) {
                users.add(principal.substring(USER.length()));
            }
        });
        return users;
    }

    /**
     * Returns whether a user is missing on the destination. If the source lists no users and this cluster has some, all must be among them.
     */
    private static boolean isUnknown(String user, @Nullable Set<String> source, Set<String> here) {
        return !here.contains(user) && (source == null ? !here.isEmpty() : source.contains(user));
    }
}
