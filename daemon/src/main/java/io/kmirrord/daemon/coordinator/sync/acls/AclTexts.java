// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.kmirrord.model.settings.NameList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;

/** Writes ACLs for operators. Pure. */
public final class AclTexts {
    /** The maximum number of ACLs in one log line. */
    private static final int SHOWN = 20;

    static final Comparator<AclBinding> ORDER = Comparator.comparing(AclTexts::of);

    private AclTexts() {}

    /** Formats an ACL, such as {@code ALLOW READ on topic orders- (prefixed) for User:app}; includes the host if it is a specific one. */
    public static String of(AclBinding acl) {
        String resource =
                acl.pattern().resourceType().name().toLowerCase(Locale.ROOT).replace('_', '-') + " "
                        + acl.pattern().name()
                        + (acl.pattern().patternType() == PatternType.LITERAL
                                ? ""
                                : " (" + acl.pattern().patternType().name().toLowerCase(Locale.ROOT) + ")");
        String host = acl.entry().host();
        return acl.entry().permissionType() + " " + acl.entry().operation() + " on " + resource + " for "
                + acl.entry().principal() + (host.equals("*") ? "" : " from " + host);
    }

    /** Returns them in the order of their texts. */
    public static List<AclBinding> sorted(Collection<AclBinding> acls) {
        return acls.stream().sorted(ORDER).toList();
    }

    /** Lists the first ACLs, and the number of remaining ones. */
    static String list(Collection<AclBinding> acls) {
        return NameList.first(sorted(acls).stream().map(AclTexts::of).toList(), SHOWN)
                .joined("; ");
    }
}
