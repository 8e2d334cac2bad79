// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.diff;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Subjects of a comparison, in the order in which they are shown. */
public enum Subject {
    /** Topics of the mirror: their existence, ids and partition counts. */
    TOPICS,
    /** Configs that are set on topics. */
    CONFIGS,
    /** Offsets that groups have committed in topics of the mirror. */
    GROUPS,
    /** ACLs in the scope that the mirror declares; of all topics, groups and transactional ids where it declares none. */
    ACLS,
    /** Client quotas of the whole cluster. */
    QUOTAS,
    /** Names and mechanisms of SCRAM users of the whole cluster; not their credentials. */
    USERS;

    /** Returns the subject with this name; empty for one of a later release. */
    public static Optional<Subject> of(String name) {
        return Arrays.stream(values())
                .filter(subject -> subject.toString().equals(name))
                .findFirst();
    }

    /** Returns the name used on the command line and in requests. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
