// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol;

import java.util.Set;

/** The topics to describe. Immutable. */
public sealed interface TopicSelection {

    /** Every topic that the principal may describe. */
    record All() implements TopicSelection {}

    /** Topics by name; the empty set requests brokers and cluster id only. The request never creates topics. */
    record Names(Set<String> names) implements TopicSelection {
        public Names {
            names = Set.copyOf(names);
        }
    }

    static TopicSelection all() {
        return new All();
    }

    static TopicSelection none() {
        return new Names(Set.of());
    }

    static TopicSelection names(String... names) {
        return new Names(Set.of(names));
    }
}
