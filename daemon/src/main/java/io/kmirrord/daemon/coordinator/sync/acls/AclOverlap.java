// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import io.netty.util.NetUtil;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.jspecify.annotations.Nullable;

/** Decides whether two ACLs apply to the same requests, whatever they permit. Pure. */
final class AclOverlap {
    private static final String ANY = "*";
    private static final String EVERYONE = "User:*";
    private static final String RANGE = "/";

    /** Operations that imply DESCRIBE. */
    private static final Set<AclOperation> DESCRIBING =
            EnumSet.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER);

    private AclOverlap() {}

    /** Returns whether an ACL is for a range of addresses, such as {@code 10.0.0.0/8}. */
    static boolean isForRange(AclBinding acl) {
        return acl.entry().host().contains(RANGE);
    }

    /** Returns whether some request that one ACL allows is denied by the other. */
    static boolean limits(AclBinding deny, AclBinding allow) {
        return resources(deny.pattern(), allow.pattern())
                && principals(deny.entry().principal(), allow.entry().principal())
                && operations(deny.entry().operation(), allow.entry().operation())
                && hosts(deny.entry().host(), allow.entry().host());
    }

    private static boolean resources(ResourcePattern one, ResourcePattern other) {
        return one.resourceType() == other.resourceType() && (reaches(one, other) || reaches(other, one));
    }

    /** Returns whether a pattern matches a resource with the other pattern's name. */
    private static boolean reaches(ResourcePattern pattern, ResourcePattern other) {
        return pattern.patternType() == PatternType.PREFIXED
                ? other.name().startsWith(pattern.name())
                : pattern.name().equals(ANY) || pattern.name().equals(other.name());
    }

    private static boolean principals(String one, String other) {
        return one.equals(other) || one.equals(EVERYONE) || other.equals(EVERYONE);
    }

    private static boolean operations(AclOperation denied, AclOperation allowed) {
        return denied == allowed
                || denied == AclOperation.ALL
                || allowed == AclOperation.ALL
                || (denied == AclOperation.DESCRIBE && DESCRIBING.contains(allowed))
                || (denied == AclOperation.DESCRIBE_CONFIGS && allowed == AclOperation.ALTER_CONFIGS);
    }

    private static boolean hosts(String one, String other) {
        if (one.equals(ANY) || other.equals(ANY) || one.equals(other)) {
            return true;
        }
        if (!one.contains(RANGE) && !other.contains(RANGE)) {
            return false;
        }
        String first = bits(one);
        String second = bits(other);
        // A host that cannot be parsed may match anything.
        return first == null || second == null || first.startsWith(second) || second.startsWith(first);
    }

    /** Returns the bits that all addresses of a host or range begin with, after the length of one; null if it is neither. */
    private static @Nullable String bits(String host) {
        int end = host.indexOf(RANGE);
        byte[] address = NetUtil.createByteArrayFromIpAddressString(end < 0 ? host : host.substring(0, end));
        if (address == null) {
            return null;
        }
        StringBuilder bits = new StringBuilder(address.length + ":");
        int prefix = bits.length();
        for (byte part : address) {
            for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
                bits.append(part >> bit & 1);
            }
        }
        try {
            return end < 0 ? bits.toString() : bits.substring(0, prefix + Integer.parseInt(host.substring(end + 1)));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            // No broker accepts such a range.
            return null;
        }
    }
}
