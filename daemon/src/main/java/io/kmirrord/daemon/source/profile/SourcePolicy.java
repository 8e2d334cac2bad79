// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statetopic.AclScope;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/**
 * Restrictions on the use of a source, from a file on this host. No record in the state topic can relax them. Immutable.
 *
 * @param topics that may be mirrored; null for all
 * @param acls that may be added and removed on the destination; null for all
 * @param where the file and its host, for operators
 * @param names of the mirror that uses the source; {@code topics} has the source's names
 */
public record SourcePolicy(
        @Nullable TopicPatterns topics, @Nullable AclScope acls, String where, TopicNames names) {
    /** The policy of a source that is named by its addresses, if the daemon allows such sources. */
    public static final SourcePolicy EVERYTHING = new SourcePolicy(null, null, "");

    public SourcePolicy(@Nullable TopicPatterns topics, @Nullable AclScope acls, String where) {
        this(topics, acls, where, TopicNames.SAME);
    }

    static SourcePolicy of(TopicPatterns topics, AclSettings acls, String where) {
        return new SourcePolicy(topics, new AclScope(acls), where);
    }

    /** Returns why the topic with this destination name may not be mirrored, for operators; null if it may. */
    public @Nullable String refusal(String topic) {
        TopicPatterns allowed = topics;
        String atSource = names.source(topic).orElse(topic);
        String subject = atSource.equals(topic) ? "it" : "its source name '" + atSource + "'";
        return allowed == null || allowed.matches(atSource)
                ? null
                : "'topics' in " + where + " does not allow " + subject + ", but " + allowed(allowed.texts());
    }

    private static String allowed(List<String> patterns) {
        return patterns.isEmpty() ? "nothing" : String.join(",", patterns);
    }

    /** Returns whether the profile has rules for ACLs. */
    public boolean narrowsAcls() {
        AclScope allowed = acls;
        return allowed != null && allowed.hasRules();
    }

    /** Returns whether a mirror may add and remove an ACL on the destination. */
    public boolean allows(AclBinding acl) {
        AclScope allowed = acls;
        return allowed == null || allowed.means(acl);
    }
}
