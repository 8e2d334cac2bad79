// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Commands;
import java.util.Locale;

/**
 * The resource pattern of an ACL. Immutable.
 *
 * @param name a name or a prefix; {@link #WILDCARD} without {@code prefixed} stands for all resources of the type
 */
public record Resource(Type type, String name, boolean prefixed) {
    public static final String WILDCARD = "*";
    /** Stands for the names that a message does not know or may not show. A command has a shell variable in its place. */
    public static final String UNNAMED = "";

    public static final Resource CLUSTER = literal(Type.CLUSTER, "kafka-cluster");

    /** A type of resource, with the name of Kafka's own constant. */
    public enum Type {
        TOPIC,
        GROUP,
        TRANSACTIONAL_ID,
        CLUSTER;

        String word(char separator) {
            return name().toLowerCase(Locale.ROOT).replace('_', separator);
        }
    }

    public static Resource literal(Type type, String name) {
        return new Resource(type, name, false);
    }

    /** Returns the resources whose names start with a prefix. Kafka rejects an empty prefix, so that becomes the wildcard. */
    public static Resource prefix(Type type, String prefix) {
        return prefix.isEmpty() ? literal(type, WILDCARD) : new Resource(type, prefix, true);
    }

    public boolean isWildcard() {
        return !prefixed && name.equals(WILDCARD);
    }

    /** Returns whether it can match more than one name. */
    public boolean isPattern() {
        return prefixed || isWildcard();
    }

    /** Returns whether an ACL on this pattern applies to everything that the other pattern matches. */
    public boolean covers(Resource other) {
        return type == other.type
                && (isWildcard() || (prefixed ? !other.isWildcard() && other.name.startsWith(name) : equals(other)));
    }

    /** Returns a phrase, such as {@code topic orders} or {@code all groups}. */
    public String text() {
        if (type == Type.CLUSTER) {
            return "the cluster";
        }
        String noun = type.word(' ');
        if (isWildcard() || name.equals(UNNAMED)) {
            return (isWildcard() ? "all " : "the ") + noun + "s";
        }
        return prefixed ? "the " + noun + "s with the prefix " + name : noun + " " + name;
    }

    /** Returns the options of {@code kafka-acls.sh} that select it, quoted for a POSIX shell. */
    public String options() {
        return type == Type.CLUSTER
                ? "--cluster"
                : (prefixed ? "--resource-pattern-type prefixed --" : "--") + type.word('-') + " "
                        + (name.equals(UNNAMED) ? "\"${" + type + ":?}\"" : Commands.word(name));
    }
}
