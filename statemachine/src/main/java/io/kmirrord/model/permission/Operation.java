// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operation of Kafka's ACLs, with the name of Kafka's own constant. */
public enum Operation {
    CREATE,
    READ,
    WRITE,
    DELETE,
    ALTER,
    DESCRIBE,
    ALTER_CONFIGS,
    DESCRIBE_CONFIGS,
    IDEMPOTENT_WRITE,
    CLUSTER_ACTION;

    /** Returns whether an ACL that allows this operation also allows the other. */
    public boolean implies(Operation other) {
        return switch (this) {
            case READ, WRITE, DELETE, ALTER -> other == this || other == DESCRIBE;
            case ALTER_CONFIGS -> other == this || other == DESCRIBE_CONFIGS;
            default -> other == this;
        };
    }

    /** Returns the name for {@code kafka-acls.sh}, such as {@code DescribeConfigs}. */
    public String word() {
        return Stream.of(name().split("_", -1))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
