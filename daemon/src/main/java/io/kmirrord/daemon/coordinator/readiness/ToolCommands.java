// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.readiness;

import io.kmirrord.model.assessment.ReadinessItem.Place;
import io.kmirrord.model.assessment.ReadinessItem.Step;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.settings.Commands;
import java.util.List;
import java.util.stream.Collectors;

/** Writes commands of Kafka's tools for a POSIX shell. The names in them come from the source, so each is quoted as needed. Pure. */
final class ToolCommands {
    private ToolCommands() {}

    /** Returns one command for grants that differ only in the names of their resources. */
    static Step grant(Place place, String principal, List<Grant> grants) {
        return new Step(
                place,
                "kafka-acls.sh --add " + grants.get(0).options(principal)
                        + grants.stream()
                                .skip(1)
                                .map(grant -> " " + grant.resource().options())
                                .collect(Collectors.joining()));
    }

    /** Grants an application's ACL, which the table of permissions does not have. */
    static Step grant(Place place, String principal, String options) {
        return new Step(place, "kafka-acls.sh --add --allow-principal " + Commands.word(principal) + " " + options);
    }

    static Step configure(String config, String entity) {
        return new Step(
                Place.DESTINATION, "kafka-configs.sh --alter " + entity + " --add-config " + Commands.word(config));
    }

    /** The shell rejects the command while PASSWORD is unset or empty. The mechanism is one of Kafka's constants. */
    static Step createUser(String user, String mechanism) {
        return new Step(
                Place.DESTINATION,
                "kafka-configs.sh --alter --user " + Commands.word(user) + " --add-config \"" + mechanism
                        + "=[password=${PASSWORD:?}]\"");
    }
}
