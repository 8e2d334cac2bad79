// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Operation;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.permission.Target;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes the tables and commands of the permissions reference from the table of permissions. */
final class SecurityGuideTest {
    private static final Path DOCS = Path.of("..", "docs");
    private static final String TOPICS = "orders.*";
    private static final Scope EXAMPLE = Scope.of(List.of(TOPICS), List.of(".*"), Feature.defaults());
    private static final Map<Role, String> USERS = Map.of(
            Role.DAEMON, "kmirrord",
            Role.MIRROR, "mirror",
            Role.OPERATOR, "mirror-operator",
            Role.VIEWER, "mirror-viewer",
            Role.RECOVERY, "mirror-recovery");

    @ParameterizedTest
    @EnumSource(Role.class)
    void theGuideListsThePermissionsOfEachRole(Role role) throws IOException {
        String name = role.name().toLowerCase(Locale.ROOT);
        Golden.checkPart(
                DOCS.resolve("reference/permissions.md"),
                "<!-- " + name + ": written by SecurityGuideTest -->\n",
                "<!-- end of " + name + " -->\n",
                table(role) + "\n" + (role == Role.CALLER ? "" : commands(EXAMPLE, role) + "\n"));
    }

    @Test
    void theGuideToConsistentFailoverGrantsWhatThatFeatureAdds() throws IOException {
        Scope scope = Scope.of(List.of(TOPICS), List.of(".*"), Set.of(Feature.CONSISTENT_FAILOVER));
        assertThat(Files.readString(DOCS.resolve("protect/consistent-failover.md")))
                .contains(commands(scope, Role.MIRROR), commands(scope, Role.DAEMON));
    }

    @Test
    void theExamplesOfTheManualFitTogether() throws IOException {
        assertThat(Files.readString(DOCS.resolve("deploy/sources.md")))
                .contains("sasl.username=" + USERS.get(Role.MIRROR) + "\n", "topics=" + TOPICS + "\n");
        assertThat(Files.readString(DOCS.resolve("operate/mirrors.md"))).contains("--topics orders\n");
        assertThat(TopicPatterns.parse(List.of(TOPICS)).matches("orders")).isTrue();
    }

    private static String commands(Scope scope, Role role) {
        return Permission.grants(scope, role).stream()
                .map(grant -> "    acl " + grant.options("User:" + USERS.get(role)) + "\n")
                .collect(Collectors.joining());
    }

    private static String table(Role role) {
        StringBuilder table = new StringBuilder("| resource | operations | needed | purpose |\n|---|---|---|---|\n");
        for (Feature feature : Feature.values()) {
            for (Target target : Target.values()) {
                Set<Operation> operations = EnumSet.noneOf(Operation.class);
                Set<String> purposes = new LinkedHashSet<>();
                for (Permission permission : Permission.values()) {
                    for (Permission.Use use : permission.uses()) {
                        if (permission.target() == target && use.role() == role && use.feature() == feature) {
                            operations.add(permission.operation());
                            purposes.add(use.purpose());
                        }
                    }
                }
                if (!operations.isEmpty()) {
                    table.append("| %s | %s | %s | %s |\n"
                            .formatted(
                                    resource(target),
                                    operations.stream().map(Operation::name).collect(Collectors.joining(", ")),
                                    needed(feature),
                                    String.join("; ", purposes)));
                }
            }
        }
        return table.toString();
    }

    private static String resource(Target target) {
        return switch (target) {
            case MIRROR_ACL -> "topic `" + Scope.MIRROR_ACL + "MIRROR`";
            case TOPICS -> "mirrored topics";
            case RECOVERED_TOPICS -> "topics `TOPIC" + Scope.RECOVERED + "`";
            case GROUPS -> "synced groups";
            default -> EXAMPLE.resources(target).get(0).text().replaceAll("\\S*__\\S+", "`$0`");
        };
    }

    private static String needed(Feature feature) {
        return switch (feature) {
            case BASIC -> "always";
            case GROUP_SYNC -> "for the group sync";
            case ACL_SYNC -> "for the ACL sync";
            case CONSISTENT_FAILOVER, AUTOMATIC_JOURNAL -> "for transactions and ordered topics";
            case GROUP_CONFIGS, SAFEGUARDS -> "recommended";
            case SOURCE_CLOSURE -> "on a source without a state topic";
            case ON_DEMAND -> "on demand";
        };
    }
}
